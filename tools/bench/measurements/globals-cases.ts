/** The uses of the web's globals and Node's modules that `globals.ts` times. */

/** The code that prepares a case, and the code that is timed. */
export type Case = readonly [name: string, setUp: string, timed: string];

const TEXT = "const text = 'grüße aus Köln, '.repeat(160_000), bytes = Buffer.from(text);";
const ROWS = "const rows = Array.from({ length: 5e3 }, (_, id) => ({ id, name: 'row ' + id }));";
const times = (count: number, code: string): string => `for (let i = 0; i < ${count}; i++) ${code}`;

export const CODERS: Case = [
  'TextEncoder and TextDecoder, 3 MB',
  TEXT,
  'new TextDecoder().decode(new TextEncoder().encode(text))',
];

export const encodings = ['utf8', 'hex', 'base64', 'base64url', 'latin1', 'utf16le'].map(
  (encoding): Case => [
    `Buffer, ${encoding} there and back, 3 MB`,
    TEXT,
    `Buffer.from(bytes.toString('${encoding}'), '${encoding}')`,
  ],
);

export const cases: readonly Case[] = [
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
  [
    'Buffer, numbers',
    'const bytes = Buffer.alloc(4e5);',
    times(1e5, 'bytes.writeUInt32BE(bytes.readUInt16LE(i), 4 * i)'),
  ],
  ['Buffer compare', `${TEXT} const same = Buffer.from(bytes);`, 'bytes.compare(same)'],
  ['Buffer lastIndexOf', TEXT, "bytes.lastIndexOf('Bonn')"],
  ['Buffer, lines', TEXT, times(1e4, 'bytes.subarray(19 * i, 19 * i + 19).toString()')],
  [
    'TextEncoder and TextDecoder, short texts',
    'const encoder = new TextEncoder(), decoder = new TextDecoder();',
    times(1e4, "decoder.decode(encoder.encode('Köln ' + i))"),
  ],
  ['atob and btoa, short texts', '', times(1e4, "atob(btoa('key ' + i))")],
  ['URLSearchParams', '', times(3e3, "new URLSearchParams('a=1&b=x+y&c=' + i).toString()")],
  ['File', '', times(1e3, "await new File(['row ' + i], 'a.txt').arrayBuffer()")],
  [
    'WritableStream',
    ROWS,
    'const writer = new WritableStream().getWriter(); for (const row of rows) await writer.write(row)',
  ],
  [
    'ReadableStream of bytes',
    '',
    `const reader = new ReadableStream({ type: 'bytes', pull: (to) => to.byobRequest.respond(100) }).getReader({ mode: 'byob' }); ${times(2e3, 'await reader.read(new Uint8Array(100))')}`,
  ],
  [
    'TextEncoderStream',
    ROWS,
    'for await (const part of ReadableStream.from(rows.map(({ name }) => name)).pipeThrough(new TextEncoderStream()));',
  ],
  [
    'DecompressionStream',
    `${TEXT} const packed = require('node:zlib').gzipSync(bytes);`,
    "await new Response(new Blob([packed]).stream().pipeThrough(new DecompressionStream('gzip'))).arrayBuffer()",
  ],
  [
    'MessageChannel',
    '',
    `const { port1, port2 } = new MessageChannel(); ${times(1e3, 'await new Promise((done) => { port2.onmessage = done; port1.postMessage({ i }) })')}; port1.close()`,
  ],
  ['DOMException', '', times(3e3, "new DOMException('late', 'TimeoutError')")],
  ['queueMicrotask', '', times(2e4, 'await new Promise(queueMicrotask)')],
  ['setImmediate', '', times(500, 'await new Promise(setImmediate)')],
  ['performance.now', '', times(2e4, 'performance.now()')],
  ['crypto.getRandomValues', '', times(5e3, 'crypto.getRandomValues(new Uint8Array(16))')],
  [
    'crypto.subtle, short signatures',
    "const key = await crypto.subtle.generateKey({ name: 'HMAC', hash: 'SHA-256' }, false, ['sign']);",
    times(500, "await crypto.subtle.sign('HMAC', key, new Uint8Array(100))"),
  ],
  [
    'crypto.subtle.encrypt',
    `${TEXT} const key = await crypto.subtle.generateKey({ name: 'AES-GCM', length: 256 }, false, ['encrypt']);`,
    "await crypto.subtle.encrypt({ name: 'AES-GCM', iv: new Uint8Array(12) }, key, bytes)",
  ],
  [
    'node:crypto, a long hash',
    `${TEXT} const { createHash } = require('node:crypto');`,
    "createHash('sha512').update(bytes).digest()",
  ],
  [
    'node:crypto, short HMACs',
    "const { createHmac } = require('node:crypto');",
    times(2e3, "createHmac('sha256', 'key').update('a' + i).digest('hex')"),
  ],
  [
    'node:crypto, an HMAC of rows',
    "const { createHmac } = require('node:crypto');",
    `const hmac = createHmac('sha256', 'key'); ${times(2e4, "hmac.update('row,' + i)")}; hmac.digest()`,
  ],
  [
    'node:crypto, short ciphers',
    "const { createCipheriv } = require('node:crypto'), key = Buffer.alloc(16);",
    times(
      500,
      "{ const one = createCipheriv('aes-128-gcm', key, key); one.update('a' + i); one.final(); one.getAuthTag() }",
    ),
  ],
  [
    'node:crypto, signatures',
    "const { generateKeyPairSync, sign } = require('node:crypto'), { privateKey } = generateKeyPairSync('ed25519');",
    times(200, "sign(null, Buffer.from('a' + i), privateKey)"),
  ],
  [
    'node:crypto, pbkdf2',
    "const { pbkdf2Sync } = require('node:crypto');",
    "pbkdf2Sync('tea', 'salt', 5e4, 32, 'sha256')",
  ],
  [
    'node:zlib, short texts',
    "const zlib = require('node:zlib');",
    times(500, "zlib.inflateSync(zlib.deflateSync('row ' + i))"),
  ],
  [
    'node:stream/consumers and node:stream/promises',
    `${ROWS} const { Readable, PassThrough } = require('node:stream'), { text } = require('node:stream/consumers'), { pipeline } = require('node:stream/promises');`,
    'const through = new PassThrough(); await Promise.all([pipeline(Readable.from(rows.map(({ name }) => name)), through), text(through)])',
  ],
  [
    'node:async_hooks',
    "const store = new (require('node:async_hooks').AsyncLocalStorage)();",
    `${times(5e3, 'await store.run(i, async () => { await i; return store.getStore() })')}; store.disable()`,
  ],
  [
    'node:diagnostics_channel',
    "const channel = require('node:diagnostics_channel').channel('a'); channel.subscribe(() => {});",
    times(1e5, 'channel.publish(i)'),
  ],
  [
    'node:http, headers',
    "const { OutgoingMessage } = require('node:http');",
    times(5e3, "new OutgoingMessage().setHeader('x-' + i, 'a').getHeaders()"),
  ],
  [
    'node:process nextTick',
    "const { nextTick } = require('node:process');",
    times(2e4, 'await new Promise(nextTick)'),
  ],
  [
    'node:timers/promises',
    "const timers = require('node:timers/promises');",
    times(500, 'await timers.setImmediate()'),
  ],
  [
    'node:url',
    "const url = require('node:url');",
    times(3e3, "url.format(url.parse('http://a/b?c=' + i, true))"),
  ],
  [
    'node:util format',
    "const { format } = require('node:util');",
    times(1e4, "format('%s has %d and %j', 'a', i, { i })"),
  ],
  [
    'node:console',
    "const { Console } = require('node:console'), quiet = new Console(new (require('node:stream').Writable)({ write: (_, __, done) => done() }));",
    times(2e3, "quiet.log('row', { i })"),
  ],
];
