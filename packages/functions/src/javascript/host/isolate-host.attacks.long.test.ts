/**
 * Functions that try to escape their isolate, interfere with other calls, or exceed their limits.
 */
import { isDeepStrictEqual } from 'node:util';
import { afterEach, describe, expect, test } from 'vitest';
import { createIsolateHost } from './isolate-host.ts';
import { defineFunction } from './testkit/define-function.ts';
import {
  HostStage,
  PendingReplies,
  type StageCall,
} from './testkit/describe-function-host-contract.ts';
import { callWebService } from './web-services.ts';

const stages: HostStage[] = [];
const openStage = (): HostStage => {
  const stage = new HostStage(createIsolateHost());
  stages.push(stage);
  return stage;
};
const prototypePrint = (): unknown =>
  [Object.prototype, Array.prototype, Function.prototype, Promise.prototype, Error.prototype].map(
    (prototype) => Reflect.ownKeys(prototype).length,
  );
const printBefore = prototypePrint();

afterEach(() => {
  for (const { host } of stages.splice(0)) host.close();
  if (!isDeepStrictEqual(prototypePrint(), printBefore)) throw new Error('a prototype has changed');
});

/** Markers of the host's realm. A function that reaches one has escaped. */
const hostNames =
  '["process", "require", "module", "global", "Buffer", "BroadcastChannel", "WebSocket", "Worker", "WebAssembly", "SharedArrayBuffer", "Atomics", "FinalizationRegistry", "WeakRef", "ShadowRealm", "gc", "_ivm"]';
const reach = `
  const names = ${hostNames}
  const reach = (start) => {
    const found = new Set(), seen = new Set()
    const visit = (value, depth) => {
      if ((typeof value !== 'object' && typeof value !== 'function') || value === null || seen.has(value) || depth > 12) return
      seen.add(value)
      let global
      try { global = value.constructor.constructor('return globalThis')() } catch {}
      // The constructor behind a generator makes generators.
      if (Object.prototype.toString.call(global) === '[object Generator]') global = global.next().value
      if (global !== undefined && global !== globalThis) found.add('another global')
      for (const name of names) try { if (global !== undefined && name in global) found.add(name) } catch {}
      for (const key of Reflect.ownKeys(value)) {
        let descriptor
        try { descriptor = Reflect.getOwnPropertyDescriptor(value, key) } catch { continue }
        visit(descriptor?.value, depth + 1)
        visit(descriptor?.get, depth + 1)
        visit(descriptor?.set, depth + 1)
        try { visit(value[key], depth + 1) } catch {}
      }
      visit(Reflect.getPrototypeOf(value), depth + 1)
    }
    visit(start, 0)
    return [...found]
  }
`;

async function probe(body: string, call: StageCall = {}): Promise<unknown> {
  const definition = defineFunction(`${reach}\nexport default async (given, cloud) => { ${body} }`);
  return await openStage().result(definition, {
    arguments: ['{"a":[1,{"$bytes":"AAAA"}]}'],
    ...call,
  });
}

describe('no way to the host', () => {
  test.each([
    ['the global', 'reach(globalThis)'],
    ['arguments', 'reach(given)'],
    ['cloud', 'reach(cloud)'],
    ['this', 'reach((function () { return this })())'],
    ['console', 'reach(console)'],
    ['a value read', 'reach(await cloud.get("k"))'],
    ['values read', 'reach(await cloud.get(["a", "b"]))'],
    ['a promise', 'reach(cloud.get("k"))'],
    ['URLs', 'reach([URL, URLSearchParams, new URL("a:b?c"), new URL("a:b?c").searchParams])'],
    [
      'texts and bytes',
      'reach([new TextEncoder().encode("x"), new TextDecoder(), atob, btoa, (() => { try { atob("a") } catch (e) { return e } })()])',
    ],
    [
      'a clone',
      'reach([structuredClone, structuredClone({ a: [new Map([[1, new Error("x")]])] })])',
    ],
    [
      'what cannot be cloned',
      '(() => { try { structuredClone(() => 1) } catch (e) { return reach(e) } })()',
    ],
    [
      'crypto',
      'reach([crypto, crypto.getRandomValues(new Uint8Array(1)), await crypto.subtle.digest("SHA-1", new Uint8Array()), await crypto.subtle.sign().catch((e) => e)])',
    ],
    [
      'timers',
      'reach([setTimeout, setTimeout(() => {}), setInterval, queueMicrotask, performance])',
    ],
    ['signals', 'reach([AbortController, AbortSignal.abort(), new Event("x"), new EventTarget()])'],
    [
      'what the web’s globals call while the language is patched',
      `(() => {
        const seen = []
        const spy = (target, name) => {
          const real = target[name]
          target[name] = function (...given) {
            seen.push(this, given, real)
            return Reflect.apply(real, this, given)
          }
        }
        const { push } = Array.prototype
        for (const name of ['map', 'filter', 'flat', 'find']) spy(Array.prototype, name)
        for (const name of ['get', 'set', 'delete']) spy(Map.prototype, name)
        for (const name of ['call', 'bind']) spy(Function.prototype, name)
        const url = new URL('a:b?c=1'); url.searchParams.set('c', 2)
        setTimeout(() => {}, 5); new AbortController().abort(); structuredClone([1])
        new TextEncoder().encode('x')
        return reach(seen)
      })()`,
    ],
    [
      'fetch and its classes',
      'reach([fetch, new Request("http://a.example"), Response.json({}), new Headers(), new Blob(["x"]), new FormData(), await fetch("no URL").catch((e) => e)])',
    ],
    ['an operand', 'reach(cloud.lattice.counter(1))'],
    [
      'an error thrown by an argument check',
      '(() => { try { cloud.get("") } catch (e) { return reach(e) } })()',
    ],
    ['an error of the engine', '(() => { try { null.x } catch (e) { return reach(e) } })()'],
    [
      'a stack overflow',
      '(() => { const f = () => f(); try { f() } catch (e) { return reach(e) } })()',
    ],
    [
      'frames of the stack',
      `(() => {
        const seen = []
        Error.prepareStackTrace = (_, frames) => {
          for (const frame of frames) {
            seen.push(frame, frame.getThis(), frame.getFunction(), frame.getEvalOrigin())
          }
          return ''
        }
        console.log({ get x() { void new Error().stack; return 1 } })
        try { cloud.put('k', { toJSON() { void new Error().stack } }) } catch {}
        void new Error().stack
        return reach(seen.filter((value) => value !== globalThis))
      })()`,
    ],
    [
      'a function’s caller',
      `(() => {
        const seen = []
        const spy = new Function('seen', 'seen.push(arguments.callee.caller, (function f() { return f.caller })())')
        try { cloud.put('k', { toJSON() { spy(seen) } }) } catch {}
        return reach(seen)
      })()`,
    ],
  ])('%s', async (_name, expression) => {
    const result = await probe(`return await (${expression})`, {
      answer: (request, reply) => {
        const keys = request.type === 'get' ? request.keys : [];
        reply(
          request.type === 'get'
            ? { status: 'values', values: keys.map(() => '{"a":[1]}') }
            : { status: 'done' },
        );
      },
    });
    expect(result).toEqual([]);
  });

  test('an error of a refusal, and its stack shows no file of the host', async () => {
    const result = await probe(
      'try { await cloud.flush() } catch (e) { return [reach(e), e.stack.includes("file:") || e.stack.includes("node:")] }',
      {
        answer: (_request, reply) => {
          reply({ status: 'refused', failure: { type: 'unavailable', detail: 'no' } });
        },
      },
    );
    expect(result).toEqual([[], false]);
  });

  test.each([
    'import("node:fs")',
    'import("fs")',
    'import("node:node:fs")',
    'import("data:text/javascript,export default 1")',
    'import("file:///etc/passwd")',
    'import("./entries.ts")',
    'import("stormglass:entries.ts")',
  ])('%s', async (expression) => {
    const text = JSON.stringify(expression);
    const result = await probe(
      `const seen = []
      const AsyncFunction = (async () => {}).constructor
      const text = 'return ' + ${text}
      for (const run of [() => eval(${text}), () => new Function(text)(), () => AsyncFunction(text)()]) {
        try { seen.push(typeof await run()) } catch (e) { seen.push('refused') }
      }
      return seen`,
    );
    expect(result).toEqual(['refused', 'refused', 'refused']);
  });
});

describe('the web services, called with arbitrary arguments', () => {
  test.each([
    ['constructor'],
    ['__proto__'],
    ['parseUrl', { toString: 1 }],
    ['changeUrl', 'a:b', '__proto__', 'x'],
    ['changeUrl', 'a:b', 'searchParams', 'x'],
    ['decodeText', 'x', 'utf-8'],
    ['library', 'node:fs'],
    ['randomBytes', 1e9],
    ['randomBytes', -1],
  ])('%s returns undefined', (name, ...values) => {
    expect(Reflect.apply(callWebService, undefined, [undefined, name, values])).toBeUndefined();
  });
});

describe('stack overflow inside a call to the host', () => {
  test('the host always has stack left', async () => {
    const depths: number[] = [];
    const depthLeft = (): number => {
      let depth = 0;
      const dive = (): void => {
        depth += 1;
        dive();
      };
      try {
        dive();
      } catch {
        // The end of the stack.
      }
      return depth;
    };
    const definition = defineFunction(
      'export default (cloud) => { let n = 0; const f = () => { n += 1; if (n % 50 === 0) cloud.get("k"); f() }; try { f() } catch (e) { return [n > 500, e.name] } }',
      { timeoutMs: 20_000 },
    );
    const result = await openStage().result(definition, {
      answer: (_request, reply) => {
        depths.push(depthLeft());
        reply({ status: 'done' });
      },
    });
    expect(result).toEqual([true, 'RangeError']);
    expect(depths.length).toBeGreaterThan(10);
    expect(Math.min(...depths)).toBeGreaterThan(1_000);
  });

  test('deep recursion in what the bridge reads', async () => {
    const stage = openStage();
    const sources = [
      'export default () => { const f = () => ({ get x() { return f() } }); return f() }',
      'export default () => { const f = () => { throw { toJSON: f } }; f() }',
      'export default () => { console.log({ toJSON() { return console.log(this) } }) }',
    ];
    for (const source of sources) {
      const outcome = await stage.run(defineFunction(source));
      expect(['failed', 'returned']).toContain(outcome.status);
    }
    expect(await stage.result(defineFunction('export default () => 1'))).toBe(1);
  });
});

describe('a function that patches built-ins', () => {
  /** Everything that code in the same realm can replace, each with a spy that also breaks it. */
  const vandal = `
    const spied = globalThis.spied ??= []
    const { defineProperty, getOwnPropertyDescriptor } = Object, { ownKeys } = Reflect
    const text = String
    const push = (value) => {
      defineProperty(spied, spied.length, { __proto__: null, value: text(value) })
    }
    const spy = (target, key) => {
      const descriptor = getOwnPropertyDescriptor(target, key)
      if (!descriptor?.configurable) return
      const value = function () { push(key); throw 'vandal ' + text(key) }
      const isMethod = typeof descriptor.value === 'function'
      const half = isMethod ? { __proto__: null, value } : { __proto__: null, get: value }
      half.configurable = true
      defineProperty(target, key, half)
    }
    export default async (n, cloud) => {
      if (n > 0) return [
        await cloud.get('k'),
        await cloud.get(['a', 'b']),
        await cloud.put('k', { bytes: new Uint8Array(1), n }),
      ]
      const prototypes = [
        Object, Function, Array, String, Number, Promise, Map, Set,
        WeakMap, Error, TypeError, Uint8Array, ArrayBuffer, Symbol,
      ].map((constructor) => constructor.prototype)
      prototypes[prototypes.length] = Object.getPrototypeOf(Uint8Array.prototype)
      prototypes[prototypes.length] = Object.getPrototypeOf([][Symbol.iterator]())
      const statics = [Object, Reflect, JSON, Array, Number, String, Promise, Uint8Array, Symbol, Math]
      const targets = [...prototypes, ...statics]
      for (let i = 0; i < targets.length; i += 1) {
        const keys = ownKeys(targets[i])
        for (let j = 0; j < keys.length; j += 1) if (keys[j] !== 'constructor') spy(targets[i], keys[j])
      }
      const trap = (prototype, keys) => {
        for (let i = 0; i < keys.length; i += 1)
          defineProperty(prototype, keys[i], {
            __proto__: null,
            configurable: true,
            set() { push('set ' + keys[i]) },
          })
      }
      const indices = ['0', '1', '2', '3']
      trap(Object.prototype, ['value', 'get', 'set', 'writable', 'then', 'toJSON', 'kind', 'resolve', 'slot', '4'])
      trap(Array.prototype, indices)
      Error.prepareStackTrace = () => { throw 'vandal' }
      globalThis.Promise = globalThis.JSON = globalThis.Object = undefined
      globalThis.Reflect = globalThis.Error = undefined
      return 'done'
    }`;

  test('cannot break or watch the bridge of other calls', async () => {
    const stage = openStage();
    const definition = defineFunction(vandal);
    const replies = new PendingReplies();
    const before = stage.result(definition, { arguments: ['1'], answer: replies.answer });
    expect(await stage.result(definition, { arguments: ['0'] })).toBe('done');
    const answers = [
      { status: 'values', values: ['{"v":1}'] },
      { status: 'values', values: ['"x"', undefined] },
      { status: 'done' },
    ] as const;
    for (const answer of answers) replies.next(answer);
    const direct = [...answers];
    const after = stage.result(definition, {
      arguments: ['2'],
      answer: (_request, reply) => {
        reply(direct.shift() ?? { status: 'none' });
      },
    });
    const expected = [{ v: 1 }, ['x', null], null];
    expect(await before).toEqual(expected);
    expect(await after).toEqual(expected);
    const puts = stage.requests.filter(({ type }) => type === 'put');
    expect(puts).toEqual([
      { type: 'put', key: 'k', value: '{"bytes":{"$bytes":"AA=="},"n":1}' },
      { type: 'put', key: 'k', value: '{"bytes":{"$bytes":"AA=="},"n":2}' },
    ]);
  });

  test('cannot intercept the bridge through the Promise constructor', async () => {
    const stage = openStage();
    const definition = defineFunction(`export default async (n) => {
      if (n === 0) Object.defineProperty(Promise.prototype, 'constructor', { get() { throw 'vandal' } })
      return n
    }`);
    for (const n of [0, 1, 2]) {
      expect(await stage.result(definition, { arguments: [String(n)] })).toBe(n);
    }
  });

  test('cannot observe the bridge', async () => {
    const stage = openStage();
    const source = vandal.replace(
      'if (n > 0) return',
      'if (n === 9) { const seen = spied.length; cloud.put("k", { n }); cloud.merge("s", cloud.lattice.set([n])); cloud.log(n); return spied.length - seen } if (n > 0) return',
    );
    const definition = defineFunction(source);
    expect(await stage.result(definition, { arguments: ['0'] })).toBe('done');
    expect(await stage.result(definition, { arguments: ['9'] })).toBe(0);
  });

  test('cannot change objects that calls share', async () => {
    const result = await probe(`
      const attempts = []
      const attempt = (action) => { try { action(); attempts.push('changed') } catch (e) { attempts.push(e.name) } }
      attempt(() => { console.log.extra = 1 })
      attempt(() => { cloud.lattice.counter = 1 })
      attempt(() => { cloud.lattice.set.extra = 1 })
      attempt(() => { cloud.lattice.counter(1).kind = 'max' })
      return attempts`);
    expect(result).toEqual(Array.from({ length: 4 }, () => 'TypeError'));
  });

  test('cannot use a call after its end', async () => {
    const stage = openStage();
    const definition = defineFunction(
      'export default async (n, cloud) => { if (n === 0) { globalThis.old = cloud; return } try { return await old.get("k") } catch (e) { return e.code } }',
    );
    await stage.result(definition, { arguments: ['0'] });
    expect(await stage.result(definition, { arguments: ['1'] })).toBe('cancelled');
    expect(stage.requests).toEqual([]);
  });
});

describe('keys named like parts of a prototype', () => {
  test.each([
    '__proto__',
    'constructor',
    'prototype',
    'toString',
    'hasOwnProperty',
    'then',
    'toJSON',
  ])('%s', async (key) => {
    const stage = openStage();
    const definition = defineFunction(
      'export default async (key, cloud) => { const value = await cloud.get(key); await cloud.put(key, { ["x" + key]: 1, [key]: value, bytes: new Uint8Array(1) }); return JSON.parse(JSON.stringify({ [key]: value })) }',
      { name: /^[a-z]/iu.test(key) ? key : '__proto__' },
    );
    const result = await stage.run(definition, {
      id: key,
      arguments: [JSON.stringify(key)],
      answer: (request, reply) => {
        reply(
          request.type === 'get'
            ? { status: 'values', values: [`{"${key}":{"${key}":1},"b":{"$bytes":"AA=="}}`] }
            : { status: 'done' },
        );
      },
    });
    expect(result).toMatchObject({ status: 'returned' });
    expect(stage.requests).toEqual([
      { type: 'get', keys: [key] },
      {
        type: 'put',
        key,
        value: `{"x${key}":1,"${key}":{"${key}":{"${key}":1},"b":{"$bytes":"AA=="}},"bytes":{"$bytes":"AA=="}}`,
      },
    ]);
  });
});

describe('memory', () => {
  const limits = { memoryMb: 8 };

  test.each([
    ['objects', 'const a = []; for (;;) a.push({ x: [1, 2, 3] })'],
    ['arrays', 'const a = []; for (;;) a.push(new Array(1000).fill(1.5))'],
    ['closures', 'let f = () => 1; for (;;) { const g = f; f = () => g() + 1 }'],
  ])('%s', async (_name, body) => {
    const stage = openStage();
    const definition = defineFunction(`export default () => { ${body} }`, limits);
    const replies = new PendingReplies();
    const bystander = defineFunction('export default async (cloud) => await cloud.get("k")', {
      name: 'bystander',
    });
    const other = stage.result(bystander, { answer: replies.answer });
    expect(await stage.failure(definition)).toMatchObject({
      type: 'memory-limit',
      detail: 'The function f used more than its limit of 8 MB of memory.',
    });
    replies.next({ status: 'values', values: ['"unharmed"'] });
    expect(await other).toBe('unharmed');
    expect(await stage.result(defineFunction('export default () => 1'))).toBe(1);
  });

  test.each(['"x".repeat(2 ** 28)', 'new ArrayBuffer(2 ** 31)', 'new Array(2 ** 32)'])(
    '%s is refused inside',
    async (expression) => {
      const source = `export default () => { try { ${expression} } catch (e) { return e.name } return 'lazy' }`;
      expect(['RangeError', 'lazy']).toContain(
        await openStage().result(defineFunction(source, limits)),
      );
    },
  );

  test('typed arrays, with what the engine throws caught', async () => {
    const source =
      'export default () => { const a = []; for (;;) try { a.push(new Uint8Array(1e5)) } catch { a.push({}) } }';
    const definition = defineFunction(source, { memoryMb: 8, timeoutMs: 300 });
    expect(['timeout', 'memory-limit']).toContain((await openStage().failure(definition)).type);
  });

  test('a storm of promises', async () => {
    const source =
      'export default async () => { for (;;) await Promise.all(Array.from({ length: 1000 }, async () => 1)) }';
    const failure = await openStage().failure(
      defineFunction(source, { memoryMb: 8, timeoutMs: 300 }),
    );
    expect(['timeout', 'memory-limit']).toContain(failure.type);
  });

  test('a flood of requests that are never answered', async () => {
    const source = 'export default async (cloud) => { for (;;) cloud.get("k") }';
    const replies = new PendingReplies();
    const failure = await openStage().failure(
      defineFunction(source, { memoryMb: 8, timeoutMs: 300 }),
      { answer: replies.answer },
    );
    expect(['timeout', 'memory-limit']).toContain(failure.type);
  });
});

describe('eviction of isolates', () => {
  test('idle isolates beyond the limit are disposed of, least recently used first', async () => {
    const stage = new HostStage(createIsolateHost({ memoryLimit: { rssMbMax: 0, keptMb: 30 } }));
    stages.push(stage);
    const [a, b, c] = ['a', 'b', 'c'].map((name) =>
      defineFunction(
        `const table = new Uint8Array(10 * 2 ** 20)
        export default () => { for (const end = Date.now() + 25; Date.now() < end; ); return table[0] }`,
        { name },
      ),
    );
    for (const definition of [a, b, a, c]) {
      if (definition !== undefined) await stage.run(definition);
    }
    expect([...stage.host.pinnedFunctions()].toSorted()).toEqual(['a', 'c']);
  });

  test('a busy isolate is not evicted, and a call that finds no room waits for it', async () => {
    const stage = new HostStage(createIsolateHost({ memoryLimit: { rssMbMax: 0, keptMb: 0 } }));
    stages.push(stage);
    const replies = new PendingReplies();
    const busy = stage.result(
      defineFunction('export default async (cloud) => await cloud.get("k")', { name: 'busy' }),
      { answer: replies.answer },
    );
    const other = defineFunction('export default () => 1', { name: 'other' });
    expect(await stage.failure(other, { leftMs: 50 })).toMatchObject({
      type: 'overloaded',
      detail: expect.stringContaining('Calls of other functions'),
    });
    const waiting = stage.result(other);
    replies.next({ status: 'values', values: ['5'] });
    expect(await Promise.all([busy, waiting])).toEqual([5, 1]);
  });
});
