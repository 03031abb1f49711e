import { afterEach, describe, expect, test, vi } from 'vitest';
import { globalNames, memberNames } from '../calls/known-names.ts';
import { createIsolateHost } from './isolate-host.ts';
import { defineFunction } from './testkit/define-function.ts';
import {
  HostStage,
  PendingReplies,
  type StageCall,
} from './testkit/describe-function-host-contract.ts';

const stages: HostStage[] = [];
const openStage = (): HostStage => {
  const stage = new HostStage(createIsolateHost());
  stages.push(stage);
  return stage;
};
afterEach(() => {
  for (const { host } of stages.splice(0)) host.close();
  vi.restoreAllMocks();
});

/** Answers `sleep` requests as the executor does. */
const sleeping: StageCall = {
  answer: (request, reply) => {
    if (request.type !== 'sleep') reply({ status: 'done' });
    else setTimeout(() => reply({ status: 'done' }), request.delayMs);
  },
};

/** Returns a function that makes the host's clock jump, as it does when the thread is paused. */
function pausableClock(): (pauseMs: number) => void {
  const now = performance.now.bind(performance);
  let pausedMs = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => now() + pausedMs);
  return (pauseMs) => {
    pausedMs += pauseMs;
  };
}

const run = (stage: HostStage, body: string): Promise<unknown> =>
  stage.result(defineFunction(`export default async (cloud) => { ${body} }`), sleeping);

/** Evaluates the same code in Node, as the reference. */
const here = (body: string): Promise<unknown> => {
  // oxlint-disable-next-line typescript/no-implied-eval -- the same text runs here and in the isolate
  const action = new Function(`return (async () => { ${body} })()`) as () => Promise<unknown>;
  return action();
};

describe('[HOST5] the web’s globals do what those of Node do', () => {
  test.each([
    `const u = new URL('../b?x=1&y=ü#z', 'https://exämple.org:8443/a/c'); u.searchParams.set('x', '2 3'); u.hash = ''; return [u.href, u.origin, u.searchParams.get('y'), String(u), JSON.stringify({ u })]`,
    `const u = new URL('http://u:p@h/p?a=1'); const q = u.searchParams; u.search = '?b=2&b=3'; q.append('c', 'ä&='); return [u.href, q.getAll('b'), q.size, [...q], q.has('b', '3'), u.username, u.port]`,
    `const u = new URL('http://h/'); u.port = 'no'; u.protocol = 'https'; u.host = 'x:81'; return u.href`,
    `return [URL.canParse('x'), URL.parse('x'), URL.parse('a:b').href]`,
    `try { new URL('nonsense') } catch (e) { return [e.name, e.code, e.input] }`,
    `const q = new URLSearchParams({ b: 1, a: 'x y' }); q.append('b', 2); q.sort(); q.delete('b', '1'); return [String(q), [...q.keys()], [...new URLSearchParams([['k', 'v']]).values()], String(new URLSearchParams('?a=%zz&b+c=%20'))]`,
    `return [...new TextEncoder().encode('grüße 🌦 \\ud800')]`,
    `const into = new Uint8Array(6); const counts = new TextEncoder().encodeInto('aü🌦b', into); return [counts, [...into]]`,
    `const d = new TextDecoder(); const bytes = new TextEncoder().encode('\\ufeffgrüße 🌦'); let text = ''; for (const byte of bytes) text += d.decode(new Uint8Array([byte]), { stream: true }); return text + d.decode()`,
    `return ['', '\\0a\\x7f', '\\x80', 'a'.repeat(1024), 'a'.repeat(1025), 'a'.repeat(1023) + 'ü'].map((text) => { const bytes = new TextEncoder().encode(text); return [[...bytes], bytes.buffer.byteLength, new TextDecoder().decode(bytes)] })`,
    `const d = new TextDecoder(); return [[[97], [], [239, 187, 191]], [[], [239, 187, 191]], [[195], [97], [98]]].map((parts) => [...parts.map((part) => d.decode(new Uint8Array(part), { stream: true })), d.decode()])`,
    `const d = new TextDecoder('shift_jis'); return [d.encoding, d.decode(new Uint8Array([0x82]), { stream: true }) + d.decode(new Uint8Array([0xa0]))]`,
    `return [new TextDecoder('latin1').encoding, new TextDecoder('utf-16le').decode(new Uint16Array([104, 105]))]`,
    `try { new TextDecoder('utf-8', { fatal: true }).decode(new Uint8Array([255])) } catch (e) { return [e.name, e.code] }`,
    `try { new TextDecoder('nonsense') } catch (e) { return e.name }`,
    `return [btoa('héllo'), atob(' aGk= '), await (async () => atob('a'))().catch((e) => [e.name, e.code, e instanceof DOMException])]`,
    `const d = await crypto.subtle.digest({ name: 'sha-256' }, new TextEncoder().encode('abc')); return [d instanceof ArrayBuffer, [...new Uint8Array(d)]]`,
    `return [crypto.randomUUID().length, crypto.getRandomValues(new Uint32Array(4)).length]`,
    `try { crypto.getRandomValues(new Float32Array(1)) } catch (e) { return [e.name, e.code] }`,
    `const a = { m: new Map([[1, new Set([2])]]), d: new Date(5), r: /x/g, n: null }; a.self = a; const c = structuredClone(a); return [c !== a, c.self === c, c.m.get(1).has(2), c.d.getTime(), String(c.r)]`,
    `try { structuredClone({ f() {} }) } catch (e) { return [e.name, e.code, e instanceof DOMException] }`,
    `const b = new File(['x'], 'n', { type: 'a/b', lastModified: 3 }); const c = structuredClone({ m: new Map([[b, b]]), s: new Set([b]), e: new Error('x', { cause: b }), get g() { return b } }); const [[k, v]] = c.m; return [k === v, k !== b, c.s.has(k), c.e.cause === k, c.g === k, k.name, k.type, k.lastModified, await k.text()]`,
    `const [e, key] = structuredClone([new DOMException('m', 'AbortError'), await crypto.subtle.importKey('raw', new Uint8Array(9), { name: 'HMAC', hash: 'SHA-1' }, false, ['sign'])]); return [e.name, e.code, key.extractable, [...new Uint8Array(await crypto.subtle.sign('HMAC', key, new Uint8Array(1)))]]`,
    `return [new URL('a:b'), { a: [new Headers()] }, new Response(), new FormData(), Symbol()].map((one) => { try { return structuredClone(one) } catch (e) { return e.name } })`,
    `return crypto.subtle.digest(Symbol(), new Uint8Array(1)).catch((e) => e.name)`,
    `const ends = []; for (const format of ['gzip', 'deflate', 'deflate-raw', 'brotli']) { const packed = await new Response(ReadableStream.from(['ab']).pipeThrough(new CompressionStream(format))).bytes(); for (const rest of [new Uint8Array(), new Uint8Array(2), packed]) ends.push(await new Response(ReadableStream.from([packed, rest]).pipeThrough(new DecompressionStream(format))).text().catch((e) => e.name)) } return ends`,
    `const b = new ArrayBuffer(8); const c = structuredClone(b, { transfer: [b] }); return [b.byteLength, c.byteLength]`,
    `const seen = []; const far = setTimeout(() => seen.push('too late'), 60000); const off = setTimeout(() => seen.push('never'), 5); clearTimeout(off); setTimeout(() => seen.push('early'), 1); const last = new Promise((resolve) => setTimeout((x) => { seen.push(x); resolve() }, 20, 'late')); queueMicrotask(() => seen.push('first')); await last; clearTimeout(far); return seen`,
    `let fired = false; const timer = setTimeout(() => { fired = true }, 60000).refresh(); await new Promise((resolve) => setTimeout(resolve, 5)); clearTimeout(timer); return fired`,
    `const seen = []; setTimeout(() => { seen.push(1); Promise.resolve().then().then().then(() => seen.push(2)) }, 1); setTimeout(() => seen.push(3), 1); const last = new Promise((resolve) => setTimeout(resolve, 1)); for (const end = Date.now() + 5; Date.now() < end; ); await last; return seen`,
    `let fired = false; const first = new Promise((resolve) => setTimeout(resolve, 1)); const timer = setTimeout(() => { fired = true }, 20); for (const end = Date.now() + 30; Date.now() < end; ); await first; clearTimeout(timer); await new Promise((resolve) => setTimeout(resolve, 1)); return fired`,
    `const seen = []; await Promise.all(Array.from({ length: 20050 }, (_, n) => new Promise((resolve) => setTimeout(() => resolve(seen.push(n)), 1)))); return [seen.length, seen.every((n, at) => n === at)]`,
    `let n = 0; await new Promise((resolve) => { const every = setInterval(() => { n += 1; if (n === 3) { clearInterval(every); resolve() } }, 1) }); await new Promise(setImmediate); return n`,
    `const c = new AbortController(); const seen = []; c.signal.onabort = (e) => seen.push(e.type); c.signal.addEventListener('abort', { handleEvent(e) { seen.push(e.target === c.signal) } }, { once: true }); c.abort(); c.abort(); try { c.signal.throwIfAborted() } catch (e) { return [seen, e.name, e.code, e.message, c.signal.aborted] }`,
    `const s = AbortSignal.any([AbortSignal.timeout(5), new AbortController().signal]); await new Promise((resolve) => s.addEventListener('abort', resolve)); return [s.reason.name, s.reason.code]`,
    `const t = new EventTarget(); const seen = []; const f = (e) => { seen.push(e.type); e.preventDefault() }; t.addEventListener('x', f); t.addEventListener('x', f); const kept = t.dispatchEvent(new Event('x', { cancelable: true })); t.removeEventListener('x', f); t.dispatchEvent(new Event('x')); return [seen, kept]`,
    `const seen = []; await ReadableStream.from([1, 2]).pipeThrough(new TransformStream({ transform: (n, c) => c.enqueue(n * 2) })).pipeTo(new WritableStream({ write: (n, c) => void seen.push(n, c.signal.aborted) })); return seen`,
    `return Array.fromAsync(ReadableStream.from(['a\\ud83c', '\\udf26']).pipeThrough(new TextEncoderStream()).pipeThrough(new TextDecoderStream()))`,
    `const packed = await new Response(new Blob(['tea '.repeat(99)]).stream().pipeThrough(new CompressionStream('deflate'))).bytes(); const unpack = (...parts) => new Response(ReadableStream.from(parts).pipeThrough(new DecompressionStream('deflate'))).text().catch((e) => e.name); return [[...packed], await unpack(packed), await unpack(packed.slice(0, 9), packed.slice(9)), await unpack(packed.slice(0, 9))]`,
    `return [new URLPattern({ pathname: '/teas/:id' }).exec('https://a.example/teas/7').pathname.groups, typeof navigator.userAgent]`,
    `const { port1, port2 } = new MessageChannel(); const sent = { n: 1 }; port1.postMessage(sent); sent.n = 2; const event = await new Promise((resolve) => { port2.onmessage = resolve }); port1.close(); return [event.data, event instanceof MessageEvent]`,
    `const before = performance.now(); return [typeof before, performance.now() >= before, performance.timeOrigin > 1e12]`,
    `return [URL, URLSearchParams, Event, AbortSignal, TextDecoder].map((c) => [c.name, Object.prototype.toString.call(c.prototype)])`,
  ])('%s', async (body) => {
    const expected: unknown = JSON.parse(JSON.stringify(await here(body)));
    expect(await run(openStage(), body)).toEqual(expected);
  });
});

test('[HOST5] a global exists before a module that names it runs, and in no other function', async () => {
  const stage = openStage();
  const names = defineFunction(
    'const home = new URL("a:b"); export default () => [home.href, typeof globalThis["set" + "Timeout"]]',
  );
  expect(await stage.result(names)).toEqual(['a:b', 'undefined']);
});

test('a view is encoded from its own start', async () => {
  const body = `const view = Uint8Array.from({ length: 99 }, (_, n) => n).subarray(97);
    return [view.toHex(), view.toBase64(), view]`;
  expect(await run(openStage(), body)).toEqual(['6162', 'YWI=', { $bytes: 'YWI=' }]);
});

test('[HOST6] timers that are left when the function returns are dropped', async () => {
  const stage = openStage();
  const replies = new PendingReplies();
  const leaves = defineFunction(
    `let fired = 0
    const fire = () => { fired += 1 }
    setTimeout(fire, 1)
    export default async (isLast) => {
      if (isLast) await new Promise((resolve) => setTimeout(resolve, 1))
      else setTimeout(fire, 1)
      return fired
    }`,
  );
  const first = stage.result(leaves, { arguments: ['false'], answer: replies.answer });
  expect(await first).toBe(0);
  // The dropped timers would be due by now.
  while (replies.pending.length > 0) replies.next({ status: 'done' });
  const answer = (_request: unknown, reply: (result: { status: 'done' }) => void) => {
    setTimeout(() => reply({ status: 'done' }), 2);
  };
  expect(await stage.result(leaves, { arguments: ['true'], answer })).toBe(0);
});

test('[HOST6] a timer that the module sets runs in the first call', async () => {
  const stage = openStage();
  const definition = defineFunction(
    `const ready = new Promise((resolve) => setTimeout(resolve, 10))
    let calls = 0
    export default async () => { await ready; return ++calls }`,
  );
  for (const calls of [1, 2]) expect(await stage.result(definition, sleeping)).toBe(calls);
});

describe('[HOST10] after a call that left a request unanswered', () => {
  const leaving = (body: string) =>
    defineFunction(
      `let last, calls = 0
      export default async (cloud) => { ${body}; last = cloud.sleep(5); return ++calls }`,
    );

  test.each([
    ['a call that begins by awaiting it gets a new instance', 'await last', [1, 1, 1]],
    ['other calls keep the instance', 'await cloud.sleep(1)', [1, 2, 3]],
  ])('%s', async (_name, body, expected) => {
    const stage = openStage();
    const definition = leaving(body);
    for (const calls of expected) expect(await stage.result(definition, sleeping)).toBe(calls);
  });

  test('a call begins again only once, however many instances have such a request', async () => {
    const stage = openStage();
    const definition = defineFunction(
      `let last
      export default async (cloud) => {
        console.log('begins'); await last; await cloud.flush(); last = cloud.sleep(5)
      }`,
      { timeoutMs: 60_000 },
    );
    const replies = new PendingReplies();
    const { pending, answer } = replies;
    const earlier = Array.from({ length: 5 }, () => stage.result(definition, { answer }));
    await vi.waitUntil(() => pending.length === earlier.length);
    earlier.forEach(() => replies.next({ status: 'done' }));
    await Promise.all(earlier);
    await stage.result(definition, sleeping);
    expect(stage.logs.filter((line) => line.endsWith('begins'))).toHaveLength(earlier.length + 2);
  });

  test('a call that begins again keeps its deadline', async () => {
    const stage = openStage();
    const definition = defineFunction(
      `let last
      export default async (cloud) => { console.log('begins'); await last; last = cloud.sleep(5) }`,
    );
    await stage.result(definition, sleeping);
    const pause = pausableClock();
    vi.spyOn(stage.logs, 'push').mockImplementationOnce(() => {
      pause(definition.timeoutMs);
      return 0;
    });
    expect(await stage.failure(definition, sleeping)).toMatchObject({ type: 'timeout' });
  });

  test('a call that awaits it later is not repeated, and its timeout names the cause', async () => {
    const stage = openStage();
    const definition = leaving('await cloud.flush(); await last');
    await stage.result(definition, sleeping);
    expect(await stage.failure({ ...definition, timeoutMs: 1_000 }, sleeping)).toMatchObject({
      type: 'timeout',
      detail: expect.stringContaining('an earlier call'),
    });
    expect(stage.requests.filter(({ type }) => type === 'flush')).toHaveLength(2);
  });

  test('a promise that never settles still times out', async () => {
    const stage = openStage();
    const definition = defineFunction(
      'export default (isLast, cloud) => isLast ? new Promise(() => {}) : void cloud.sleep(5)',
    );
    await stage.result(definition, sleeping);
    const hurried = { ...definition, timeoutMs: 500 };
    expect(await stage.failure(hurried, { arguments: ['true'] })).toMatchObject({
      detail: 'The function f ran longer than 500 ms.',
    });
  });
});

describe('[HOST11] time spent in the host counts', () => {
  /** Ends by itself after a second, of which the isolate's own timer sees only a small part. */
  const loop = (step: string) => `const bytes = new Uint8Array(1e5)
    export default async (cloud) => {
      const end = Date.now() + 1000
      for (let isLast = false; !isLast; ) { isLast = Date.now() > end; ${step} }
    }`;
  const slowly: StageCall = {
    answer: (_request, reply) => {
      for (const endMs = performance.now() + 1; performance.now() < endMs;);
      reply({ status: 'done' });
    },
  };

  test.each([
    'crypto.randomUUID()',
    'new URL("http://ü.example/")',
    'performance.now()',
    'try { atob("a") } catch {}',
    'await crypto.subtle.digest("SHA-512", bytes)',
    'cloud.put("k", 1)',
  ])('towards the time limit of a loop of %s', async (step) => {
    const stage = openStage();
    const definition = defineFunction(loop(step), { timeoutMs: 700 });
    expect(await stage.failure(definition, slowly)).toMatchObject({ type: 'timeout' });
    expect(await run(stage, 'return atob("aGk=")')).toBe('hi');
  });

  test('towards the time limit of a module', async () => {
    const source = `for (const end = Date.now() + 1000; Date.now() < end; ) crypto.randomUUID()
      export const id = crypto.randomUUID()
      export default () => 1`;
    const failure = await openStage().failure(defineFunction(source, { timeoutMs: 700 }));
    expect(failure).toMatchObject({ type: 'timeout' });
  });

  test('towards a time slice', async () => {
    const definition = defineFunction(loop('crypto.randomUUID()'));
    expect(await openStage().run(definition, { sliceMs: 700 })).toMatchObject({
      status: 'cut-off',
    });
  });

  test.each([
    ['one pause does not use up a time slice', [21_000], { status: 'returned' }],
    ['repeated pauses use up a time slice', [21_000, 21_000], { status: 'cut-off' }],
    ['one pause uses up the time limit of a sliced call', [61_000], { status: 'cut-off' }],
  ])('%s', async (_name, pausesMs, expected) => {
    const pause = pausableClock();
    const definition = defineFunction(
      'export default (cloud) => { for (let n = 0; n < 4; n++) cloud.put("k", n) }',
      { timeoutMs: 60_000 },
    );
    const outcome = await openStage().run(definition, {
      sliceMs: 20_000,
      answer: (_request, reply) => {
        pause(pausesMs.shift() ?? 0);
        reply({ status: 'done' });
      },
    });
    expect(outcome).toMatchObject(expected);
  });
});

test.each(['new TextDecoder().decode(view)', 'await crypto.subtle.digest("SHA-1", view)'])(
  '%s costs as much as the view is long, not its buffer',
  async (step) => {
    const definition = defineFunction(
      `export default async () => {
        const bytes = new Uint8Array(32 * 2 ** 20)
        for (let at = 0; at < 12_000; at++) { const view = bytes.subarray(at, at + 8); ${step} }
        return new TextDecoder().decode(new TextEncoder().encode('a view').subarray(2))
      }`,
      { memoryMb: 128, timeoutMs: 30_000 },
    );
    expect(await openStage().result(definition)).toBe('view');
  },
);

test('an error that a timer throws ends the call', async () => {
  const stage = openStage();
  const throws = defineFunction(
    'export default () => new Promise(() => { setTimeout(() => { throw new RangeError("late") }, 1) })',
  );
  const answer = (_request: unknown, reply: (result: { status: 'done' }) => void) => {
    setTimeout(() => reply({ status: 'done' }), 1);
  };
  expect(await stage.failure(throws, { answer })).toMatchObject({
    type: 'function-failed',
    error: { name: 'RangeError', message: 'late' },
  });
});

describe('the console shows what browsers show', () => {
  test.each([
    [
      `console.log('%s is %d of %o%%', 'x', '4', { a: 1 }, 'more')`,
      'info: x is 4 of {"a":1}% more',
    ],
    [`console.log('100% sure', 1)`, 'info: 100% sure 1'],
    [
      `console.log(new Map([['a', 1]]), new Set([1]), [undefined, -0, 1n], /x/g, new Date(NaN))`,
      'info: Map(1) {"a" => 1} Set(1) {1} [undefined,-0,1n] /x/g Invalid Date',
    ],
    [
      `const a = { n: 1 }; a.self = a; class P { x = 1 }; console.log(a, new P(), new Uint8Array(2))`,
      'info: {"n":1,"self":[Circular]} P {"x":1} Uint8Array(2) [0,0]',
    ],
    [
      `console.error('x', { error: Object.assign(new TypeError('why', { cause: new Error('root') }), { code: 'E' }) })`,
      /^error: x \{"error":TypeError: why\n {4}at .*f\.js:1.* \{"code":"E"\}\nCaused by Error: root\n {4}at .*\}$/u,
    ],
    [
      `console.table([{ a: 1, b: 'x' }, { a: 22 }])`,
      'info: (index) │ a  │ b\n────────┼────┼──\n0       │ 1  │ x\n1       │ 22 │  ',
    ],
    [
      `console.group('g'); console.log('a\\nb'); console.groupEnd(); console.log('c')`,
      'info:   a\n  b',
    ],
    [`console.count(); console.count('x'); console.count()`, 'info: default: 2'],
    [
      `console.assert(true, 'no'); console.assert(false, 'because', 1)`,
      'error: Assertion failed: because 1',
    ],
    [`console.time('t'); console.timeEnd('t')`, /^info: t: \d+ ms$/u],
    [`console.trace('here')`, /^info: Trace: here\n {4}at .*f\.js:1/u],
    [`console.dir({ a: 1 }, {})`, 'info: {"a":1}'],
  ])('%s', async (body, expected) => {
    const stage = openStage();
    await run(stage, body);
    if (typeof expected === 'string') expect(stage.logs).toContain(expected);
    else expect(stage.logs[0]).toMatch(expected);
  });
});

test.each([
  ['new XMLHttpRequest()', 'XMLHttpRequest is not defined. Use fetch'],
  ['WebAssembly', 'WebAssembly is not defined. It is switched off for functions'],
  [
    '((cloud) => cloud.set())({})',
    'cloud.set is not a function. cloud has get, siblings, list, query',
  ],
  ['crypto.createHash("sha256")', "import crypto from 'node:crypto'"],
  ['new globalThis.XMLHttpRequest()', 'Use fetch'],
  ['location.href', 'there is no page'],
  ['requestAnimationFrame(() => {})', 'Use setTimeout'],
  ['nonsense', 'threw ReferenceError: nonsense is not defined.'],
])('[HOST7] %s says what to do instead', async (expression, words) => {
  const failure = await openStage().failure(defineFunction(`export default () => ${expression}`));
  expect(failure.detail).toContain(words);
});

test('the console works at the top of a module, and ignores what is meant for a debugger', async () => {
  const stage = openStage();
  const definition = defineFunction(`console.log('loaded');
    export default () => {
      console.profile(); console.timeStamp('a'); console.profileEnd();
      return console.createTask('t').run(() => 7);
    }`);
  expect([await stage.result(definition), await stage.result(definition)]).toEqual([7, 7]);
  expect(stage.logs).toEqual(['info: loaded']);
});

test('a function may change its own console', async () => {
  const stage = openStage();
  await run(
    stage,
    `const { log } = console; console.log = (text) => log('wrapped', text); console.log('a')
    globalThis.console = { log }; console.log('b')`,
  );
  await run(stage, `console.log('c')`);
  expect(stage.logs).toEqual(['info: wrapped a', 'info: b', 'info: c']);
});

test('what was thrown keeps its cause, its errors and its code', async () => {
  const stage = openStage();
  const failure = await stage.failure(
    defineFunction(
      `export default () => Promise
        .any([Promise.reject(Object.assign(new Error('a'), { code: 'E_A' })), Promise.reject('b')])
        .catch((e) => { throw new TypeError('outer', { cause: e }) })`,
    ),
  );
  expect(failure.error).toMatchObject({
    name: 'TypeError',
    cause: {
      name: 'AggregateError',
      errors: [
        { message: 'a', code: 'E_A' },
        { name: 'Error', message: 'b' },
      ],
    },
  });
  expect(failure.error?.stack).toContain('Caused by AggregateError: All promises were rejected');
});

test('the names that the editor knows are those that a function has', async () => {
  const found = await run(
    openStage(),
    `/* ${globalNames.join(' ')} */
     return [Object.getOwnPropertyNames(globalThis), Object.keys(cloud), Object.keys(cloud.lattice)]
       .map((names) => names.toSorted())`,
  );
  expect(found).toEqual(
    [globalNames, memberNames.cloud, memberNames['cloud.lattice']].map((names) => names.toSorted()),
  );
});

test('a URL is rewritten once for many changes of its parameters, when it is read', async () => {
  const body = `const url = new URL('http://a/?first#end'), seen = [];
    for (let at = 0; at < 1500; at += 1) url.searchParams.append('k', at);
    seen.push(url.search.length, url.href.length);
    url.searchParams.delete('k');
    url.hash = 'other';
    return [...seen, String(url)]`;
  const expected = await here(body);
  const rewrites = vi.spyOn(URL.prototype, 'search', 'set');
  expect(await run(openStage(), body)).toEqual(expected);
  expect(rewrites).toHaveBeenCalledTimes(2);
});

test.each([
  ['utf-8', [0xef, 0xbb, 0xbf, 0x61, 0xf0, 0x9f, 0x98, 0x80, 0xe2, 0x82, 0x20]],
  ['latin1', [0xe4, 0x80, 0x61]],
  ['utf-16le', [0xff, 0xfe, 0x3d, 0xd8, 0x00, 0xde, 0x61, 0x00]],
  ['utf-16be', [0xfe, 0xff, 0xd8, 0x3d, 0xde, 0x00, 0x00, 0x61]],
  ['shift_jis', [0x93, 0x5c, 0x93, 0xfa, 0x61, 0x0a]],
  ['gb18030', [0x81, 0x30, 0x81, 0x30, 0xd6, 0xd0, 0x20]],
])('a stream of %s is decoded in any parts, and each byte only a few times', async (name, unit) => {
  const body = `const bytes = Uint8Array.from(Array(200).fill(${JSON.stringify(unit)}).flat());
    return [1, 2, 5, 64].map((size) => {
      const decoder = new TextDecoder('${name}');
      let text = '';
      for (let at = 0; at < bytes.length; at += size)
        text += decoder.decode(bytes.subarray(at, at + size), { stream: true });
      return text + decoder.decode();
    })`;
  const whole = new TextDecoder(name).decode(Uint8Array.from(Array(200).fill(unit).flat()));
  const decode = vi.spyOn(TextDecoder.prototype, 'decode');
  expect(await run(openStage(), body)).toEqual(Array(4).fill(whole));
  expect(Math.max(...decode.mock.calls.map(([bytes]) => bytes?.length ?? 0))).toBeLessThan(100);
});
