/**
 * `npm run bench -- globals [WORD]`: the web's globals and Node's modules in a function, beside Node itself.
 * With a word, only the cases that have it in their name. The shortest of three times counts, so that a
 * busy core hardly matters.
 */
import { createRequire } from 'node:module';
import { compileFunction } from 'node:vm';
import type { Result } from '../harness/benchmark.ts';
import type { Context } from '../harness/context.ts';
import { type Compared, comparisonTable, costBeside } from '../report/comparison.ts';
import { figure } from '../report/wording.ts';

/** The code that prepares a case, and the code that is timed. */
type Case = readonly [name: string, setUp: string, timed: string];

/** How many cases the table has beside Node. The console has all. */
const SLOWEST = 5;

const TEXT = "const text = 'grüße aus Köln, '.repeat(160_000), bytes = Buffer.from(text);";
const ROWS = "const rows = Array.from({ length: 5e3 }, (_, id) => ({ id, name: 'row ' + id }));";
const times = (count: number, code: string): string => `for (let i = 0; i < ${count}; i++) ${code}`;

const CODERS: Case = [
  'TextEncoder and TextDecoder, 3 MB',
  TEXT,
  'new TextDecoder().decode(new TextEncoder().encode(text))',
];

const encodings = ['utf8', 'hex', 'base64', 'base64url', 'latin1', 'utf16le'].map(
  (encoding): Case => [
    `Buffer, ${encoding} there and back, 3 MB`,
    TEXT,
    `Buffer.from(bytes.toString('${encoding}'), '${encoding}')`,
  ],
);

const cases: readonly Case[] = [
  CODERS,
  ...encodings,
  ['Buffer, short texts', '', times(1e4, "Buffer.from('key ' + i).toString('hex')")],
  ['Buffer indexOf', TEXT, "bytes.indexOf('Bonn')"],
  ['Buffer equals', `${TEXT} const same = Buffer.from(bytes);`, 'bytes.equals(same)'],
  ['Buffer fill', '', "Buffer.alloc(3e6, 1); Buffer.alloc(3e6, 'ab')"],
  ['Buffer concat', 'const parts = Array(2e4).fill(Buffer.alloc(100));', 'Buffer.concat(parts)'],
  ['TextEncoder encodeInto', TEXT, 'new TextEncoder().encodeInto(text, bytes)'],
  [
    'TextDecoder, streamed latin1',
    'const part = new Uint8Array(1e3).fill(228);',
    `const decoder = new TextDecoder('latin1'); ${times(300, 'decoder.decode(part, { stream: true })')}`,
  ],
  ['atob and btoa', "const text = 'a'.repeat(3e6);", 'atob(btoa(text))'],
  [
    'URL searchParams.append',
    '',
    `const url = new URL('http://a/'); ${times(1_500, "url.searchParams.append('k', i)")}; url.href`,
  ],
  ['URL parsing', '', times(3e3, "new URL('/a/b?c=' + i, 'http://a/').searchParams.get('c')")],
  [
    'URLPattern',
    "const pattern = new URLPattern({ pathname: '/a/:id' });",
    times(1e3, "pattern.exec('http://a/a/' + i)"),
  ],
  ['structuredClone', ROWS, 'structuredClone(rows)'],
  [
    'Headers',
    '',
    `const all = new Headers(); ${times(2e3, "all.set('x-' + i, 'a')")}; for (const [name] of all) all.get(name)`,
  ],
  [
    'FormData',
    '',
    `const form = new FormData(); ${times(2e3, "form.append('k' + i, 'a')")}; await new Response(form).formData()`,
  ],
  [
    'FormData with a file',
    TEXT,
    "const form = new FormData(); form.append('f', new Blob([bytes])); await new Response(form).formData()",
  ],
  ['Blob', TEXT, 'await new Blob([text, bytes]).slice(1).text()'],
  ['Response json', ROWS, 'await Response.json(rows).json()'],
  [
    'Request',
    '',
    times(1e3, "await new Request('http://a/', { method: 'POST', body: 'a' }).text()"),
  ],
  [
    'ReadableStream',
    ROWS,
    'for await (const row of ReadableStream.from(rows).pipeThrough(new TransformStream()));',
  ],
  [
    'TextDecoderStream',
    TEXT,
    'for await (const part of new Blob([bytes]).stream().pipeThrough(new TextDecoderStream()));',
  ],
  [
    'CompressionStream',
    TEXT,
    "await new Response(new Blob([bytes]).stream().pipeThrough(new CompressionStream('gzip'))).arrayBuffer()",
  ],
  [
    'EventTarget',
    '',
    `const target = new EventTarget(); ${times(2e3, "target.addEventListener('a', () => {}, { once: true })")}; target.dispatchEvent(new Event('a'))`,
  ],
  [
    'AbortSignal',
    '',
    times(2e3, '{ const one = new AbortController(); AbortSignal.any([one.signal]); one.abort() }'),
  ],
  [
    'setTimeout',
    '',
    `const timers = []; ${times(2e3, 'timers.push(setTimeout(() => {}, 1e3 + i))')}; timers.forEach(clearTimeout)`,
  ],
  ['crypto.randomUUID', '', times(1e4, 'crypto.randomUUID()')],
  ['crypto.subtle.digest', TEXT, "await crypto.subtle.digest('SHA-256', bytes)"],
  [
    'node:crypto, short hashes',
    "const { createHash } = require('node:crypto');",
    times(2e3, "createHash('sha256').update('a' + i).digest('hex')"),
  ],
  [
    'node:crypto, a hash in parts',
    "const { createHash } = require('node:crypto'), part = Buffer.alloc(1e3);",
    `const hash = createHash('sha256'); ${times(2e3, 'hash.update(part)')}; hash.digest()`,
  ],
  [
    'node:crypto, a cipher in parts',
    "const { createCipheriv } = require('node:crypto'), part = Buffer.alloc(1e3), key = Buffer.alloc(16);",
    `const cipher = createCipheriv('aes-128-gcm', key, key); ${times(500, 'cipher.update(part)')}; cipher.final()`,
  ],
  [
    'node:zlib',
    `${TEXT} const zlib = require('node:zlib');`,
    'zlib.gunzipSync(zlib.gzipSync(bytes))',
  ],
  [
    'node:stream',
    `${ROWS} const { Readable, PassThrough } = require('node:stream');`,
    'for await (const row of Readable.from(rows).pipe(new PassThrough({ objectMode: true })));',
  ],
  [
    'node:events',
    "const events = new (require('node:events'))().on('a', () => {});",
    times(1e5, "events.emit('a', i)"),
  ],
  [
    'node:string_decoder',
    `${TEXT} const { StringDecoder } = require('node:string_decoder');`,
    'new StringDecoder().write(bytes)',
  ],
  [
    'node:querystring',
    "const query = require('node:querystring');",
    times(3e3, "query.parse(query.stringify({ a: 'ü ' + i, b: [1, 2] }))"),
  ],
  [
    'node:path',
    "const path = require('node:path');",
    times(1e4, "path.join('/a/b', '../c', 'd' + i)"),
  ],
  [
    'node:util inspect',
    `${ROWS} const { inspect } = require('node:util');`,
    'inspect(rows, { maxArrayLength: null })',
  ],
  [
    'node:assert deepStrictEqual',
    `${ROWS} const assert = require('node:assert'), same = JSON.parse(JSON.stringify(rows));`,
    'assert.deepStrictEqual(rows, same)',
  ],
];

const sourceOf = ([, setUp, timed]: Case): string => `async () => {
  ${setUp}
  let shortestMs = Infinity;
  for (let round = 0; round < 3; round++) {
    const startMs = performance.now();
    { ${timed} }
    shortestMs = Math.min(shortestMs, performance.now() - startMs);
  }
  return shortestMs;
}`;

export async function measureGlobals(
  context: Context,
  [word = '']: readonly string[],
): Promise<Result> {
  const server = await context.stormglass();
  const api = context.clientOf(server);
  const inFunction = async (one: Case): Promise<number> => {
    await api.putFunction('case', `module.exports = ${sourceOf(one)}`, { timeoutMs: 20_000 });
    return Number((await api.invokeFunction('case', {})).result);
  };
  const codersMs = await inFunction(CODERS);
  const ofEncodings: Compared[] = [];
  const besideNode: (Compared & { readonly times: number })[] = [];
  for (const one of cases.filter(([name]) => name.includes(word))) {
    const [name] = one;
    const inNode = compileFunction(`return (${sourceOf(one)})()`, ['require']);
    const nodeMs = Number(await Reflect.apply(inNode, undefined, [createRequire(import.meta.url)]));
    const ms = await inFunction(one);
    context.progress(`${name}: ${figure(ms)} ms, and ${figure(nodeMs)} in Node`);
    besideNode.push({ ...costBeside(name, ms, 'Node', nodeMs), times: ms / nodeMs });
    if (encodings.includes(one))
      ofEncodings.push(costBeside(name, ms, 'TextEncoder and TextDecoder', codersMs));
  }
  const slowest = besideNode.toSorted((a, b) => b.times - a.times).slice(0, SLOWEST);
  return {
    workload: `The encodings of Buffer, and the ${slowest.length} of ${besideNode.length} cases that are furthest from Node.`,
    tables: [comparisonTable('Shortest ms', [...ofEncodings, ...slowest])],
  };
}
