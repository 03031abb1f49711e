import {
  cloudMembers,
  latticeMembers,
  pythonCloudMembers,
  pythonLatticeMembers,
} from '@stormglass/core';
import type { CloudReply, CloudRequest, FetchRequest } from '@stormglass/runtime';
import { describe, expect, test } from 'vitest';
import { pythonForTests } from '../../../../tools/test/python.mjs';
import { keyFrom } from '../javascript/bridge/call-key.ts';
import { decodeForIsolates } from '../javascript/host/decoded-value.ts';
import { LoneInstance, type Options } from './testkit/lone-instance.ts';

const { python, withoutPython } = pythonForTests();
const [isSkipped] = withoutPython;
const slow = { timeout: 120_000 };
const start = (source: string, options?: Options) => new LoneInstance(python, source, options);
const values = (...all: readonly unknown[]): CloudReply => ({
  status: 'values',
  values: all.map((one) => JSON.stringify(one)),
});
const bytes = (data: string | Buffer) => ({ $bytes: Buffer.from(data).toString('base64') });

/** Evaluates its argument, so that one process serves a table of cases. */
const evaluating = (head = ''): string =>
  `${head}\ndef main(code, cloud, given=None):\n    return eval(code, {**globals(), **locals()})\n`;

describe.skipIf(isSkipped)('cloud', slow, () => {
  test('a call has its line in the source, and none if it is in another file', async () => {
    const other = `import urllib.request
def read(cloud): cloud.get("c")
def send(): urllib.request.urlopen("http://example.com/")`;
    const source = `import other, urllib.request
def helper(put): put("b", 1)
def main(cloud):
    cloud.get("a")
    helper(cloud.put)
    cloud.update("a", lambda old: 1)
    other.read(cloud)
    try: urllib.request.urlopen("http://example.com/")
    except OSError: pass
    try: other.send()
    except OSError: pass`;
    const outcome = { type: 'error', code: 'fetch-failed', message: 'No.' } as const;
    using f = start(source, {
      files: { 'other.py': other },
      answer: ({ type }) => (type === 'fetch' ? { status: 'fetched', outcome } : undefined),
    });
    await f.result();
    expect(f.requestLines).toEqual([4, 2, 6, 6, undefined, 8, undefined]);
  });

  test('tells of a hang-up, and begins no generator that nobody wants', async () => {
    using f = start('def main(cloud): return cloud.aborted', { answer: () => values(true) });
    expect(await f.result()).toBe(true);
    using g = start('def main():\n    raise ValueError()\n    yield 1', {
      answer: () => values(null),
    });
    expect(await g.result()).toBeNull();
  });

  test('has each member of cloudMembers, with the signature of its Python column', async () => {
    using f = start(`import inspect
def main(cloud):
    def text(member):
        return str(inspect.signature(member)) if callable(member) else ":"
    return [{name: text(getattr(owner, name)) for name in dir(owner) if name[0] != "_"}
        for owner in (cloud, cloud.lattice)]`);
    const found = (await f.result()) as Record<string, string>[];
    const plain = (text = ''): string =>
      text.replaceAll(/['" ]|builtins\./gu, '').replaceAll('Ellipsis', '...');
    for (const [at, [members, column]] of (
      [
        [cloudMembers, pythonCloudMembers],
        [latticeMembers, pythonLatticeMembers],
      ] as const
    ).entries()) {
      const snake = Object.keys(members).map((name) =>
        name === 'signal' ? 'aborted' : name.replaceAll(/[A-Z]/gu, '_$&').toLowerCase(),
      );
      expect(
        Object.values(column)
          .map(({ name }) => String(name))
          .toSorted(),
      ).toEqual(snake.toSorted());
      expect(Object.keys(found[at] ?? {}).toSorted()).toEqual(snake.toSorted());
      for (const { name, type } of Object.values(column))
        if (type.startsWith('(') && !type.includes('\n'))
          expect(plain(found[at]?.[name]), name).toBe(plain(type));
    }
  });

  test('makes the requests that JavaScript makes', async () => {
    using f = start(evaluating('import datetime'));
    const validated = { isValidated: true };
    const cases: Record<string, object[]> = {
      'cloud.get(("a", "b"))': [{ type: 'get', keys: ['a', 'b'] }],
      'cloud.siblings("a")': [{ type: 'siblings', key: 'a' }],
      'cloud.list("p", after="q", limit=2)': [{ type: 'list', prefix: 'p', after: 'q', limit: 2 }],
      'cloud.put("a", {"é": 1.0}, ttl_ms=5)': [
        { type: 'put', key: 'a', value: '{"é":1}', ttlMs: 5 },
      ],
      'cloud.update("n", lambda n: n + 1, 4)': [
        { type: 'get', keys: ['n'], ...validated },
        { type: 'put', key: 'n', value: '5', ...validated },
      ],
      'cloud.update("m", str, 4, keep_ttl=True), cloud.expires_at("m")': [
        { type: 'get', keys: ['m'], ...validated },
        { type: 'put', key: 'm', value: '"4"', keepTtl: true, ...validated },
        { type: 'get', keys: ['m'], isOfExpiry: true },
      ],
      'cloud.put_if_absent("n", 1)': [{ type: 'get', keys: ['n'], ...validated }],
      'cloud.merge("s", cloud.lattice.set({b"x"}))': [
        { type: 'merge', key: 's', operand: { kind: 'set', elements: ['{"$bytes":"eA=="}'] } },
      ],
      'cloud.merge("m", cloud.lattice.map({1: None}))': [
        { type: 'merge', key: 'm', operand: { kind: 'map', fields: [['1', 'null']] } },
      ],
      'cloud.commit()': [{ type: 'commit' }],
      'cloud.delete("a"), cloud.flush()': [{ type: 'delete', key: 'a' }, { type: 'flush' }],
      'cloud.start("g", {"x": 1}, at=datetime.datetime(2040, 1, 2, tzinfo=datetime.timezone.utc))':
        [
          {
            type: 'start',
            name: 'g',
            values: new Map([['x', '1']]),
            at: '2040-01-02T00:00:00+00:00',
          },
        ],
      'cloud.resume("r", "w"), cloud.cancel("r"), cloud.cancel("r", failed=True), cloud.resume_url("w")':
        [
          { type: 'resume', run: 'r', node: 'w', value: 'null' },
          { type: 'cancel', run: 'r' },
          { type: 'cancel', run: 'r', takesFailed: true },
          { type: 'resumeUrl', node: 'w' },
        ],
      'cloud.resume({"dag": "d", "name": 7}, "w"), cloud.cancel({"dag": "d", "name": "é"})': [
        { type: 'resume', run: { dag: 'd', name: '7' }, node: 'w', value: 'null' },
        { type: 'cancel', run: { dag: 'd', name: 'é' } },
      ],
      [`cloud.resume("r", "w", __import__("json").loads('{"statusCode": 302}'))`]: [
        { type: 'resume', run: 'r', node: 'w', value: String.raw`{"\u0073tatusCode":302}` },
      ],
      'cloud.resume("r", "w", cloud.update("u", lambda _: {**__import__("json").loads(\'{"statusCode": 302}\')}))':
        [
          expect.objectContaining({ type: 'get' }),
          expect.objectContaining({ type: 'put' }),
          { type: 'resume', run: 'r', node: 'w', value: String.raw`{"\u0073tatusCode":302}` },
        ],
      'cloud.watch(["a"])': [{ type: 'watch', keys: ['a'] }],
      'cloud.send("x", 1), cloud.recv(timeout_ms=0), cloud.sleep(2)': [
        { type: 'send', to: 'x', message: '1' },
        { type: 'recv', timeoutMs: 0 },
        { type: 'sleep', delayMs: 2 },
      ],
      'cloud.hmac("K", b"x", key_encoding="hex")': [
        {
          type: 'hmac',
          secret: 'K',
          text: 'eA==',
          isBase64Encoded: true,
          options: '{"keyEncoding":"hex"}',
        },
      ],
    };
    for (const [code, requests] of Object.entries(cases)) {
      await f.result({ code });
      expect(f.requests.splice(0), code).toEqual(requests);
    }
    f.keys.set('null', 'null');
    expect(await f.result({ code: 'cloud.get(["null", "absent"], 7)' })).toEqual([null, 7]);
    expect(await f.result({ code: 'cloud.invocation._asdict()' }, { firstRun: 'run0' })).toEqual({
      ...{ id: 'run1', node: 'node', attempt: 2, retry: 0 },
      key: keyFrom(undefined, 'run0', 'node'),
    });
    expect(await f.result({ code: 'cloud.invocation.started_at' }, { nominalStartMs: 1_000 })).toBe(
      '1970-01-01T00:00:01.000Z',
    );
  });

  test('lists and queries everything without a limit, or raises', async () => {
    let stored = 0;
    const namesAfter = (after = '', limit = 100) =>
      Array.from({ length: stored }, (_, at) => `k${100_000 + at}`)
        .filter((name) => name > after)
        .slice(0, limit);
    using f = start(evaluating(), {
      answer: (request) => {
        if (request.type === 'list') return values(...namesAfter(request.after, request.limit));
        if (request.type !== 'query') return undefined;
        const { cursor, limit } = JSON.parse(request.options);
        const names = namesAfter(cursor ?? undefined, limit);
        const next = namesAfter(names.at(-1)).length > 0 ? names.at(-1) : undefined;
        return values({ rows: names.map((key) => ({ key })), cursor: next });
      },
    });
    const [list, query] = ['len(cloud.list("k"%))', 'len(cloud.query(prefix="k"%)["rows"])'];
    const count = (code: string, more = '') => f.result({ code: code.replace('%', more) });
    stored = 10_000;
    expect([await count(list), await count(query)]).toEqual([10_000, 10_000]);
    stored = 10_001;
    for (const code of [list, query]) await expect(count(code)).rejects.toThrow('State a limit');
    expect([await count(list, ', after=None'), await count(query, ', cursor=None')]).toEqual([
      100, 100,
    ]);
  });

  test('raises a TypeError for misuse, in the words of Python', async () => {
    using f = start(evaluating());
    const cases = {
      'cloud.get("")': 'cloud.get: a key must be a non-empty string',
      'cloud.put_if_absent("a", 1, ttl_ms=0)': 'cloud.put_if_absent: ttl_ms must be a whole number',
      'cloud.update(["a"], str)': 'cloud.update: a key must be',
      'cloud.update("b", lambda _: cloud.update("b", str))': 'inside its own change',
      'cloud.merge("a", ["counter", 1])': 'created with cloud.lattice',
      'cloud.merge("a", cloud.lattice.counter("1"))': 'takes a finite number',
      'cloud.put("a", cloud.lattice.max(1))': 'cloud.merge',
      'cloud.lattice.set("abc")': 'a list or a set',
      'cloud.invoke("g", [])': 'a dict with a value',
      'cloud.put("a", [2**53 + 1])': '9007199254740993 is too large',
    };
    for (const [code, words] of Object.entries(cases)) {
      const { error } = await f.failure({ code });
      expect(error, code).toMatchObject({
        name: 'TypeError',
        message: expect.stringContaining(words),
      });
    }
    expect(f.keys.size).toBe(0);
  });

  test('fails with an uncaught refusal, and never with one that the function made up', async () => {
    const failure = { type: 'receiver-gone', detail: 'Gone.' } as const;
    const error = { name: 'RangeError', message: 'No.', stack: '', code: 'E1' };
    using f = start(
      evaluating('from stormglass import CloudError\ndef _raise(error): raise error'),
      {
        answer: ({ type }) =>
          type === 'send' ? { status: 'refused', failure } : { status: 'threw', error },
      },
    );
    expect(await f.failure({ code: 'cloud.send("x", 1)' })).toMatchObject({
      ...failure,
      error: { name: 'CloudError', code: 'receiver-gone', line: 4 },
    });
    expect(await f.failure({ code: 'cloud.invoke("g")' })).toMatchObject({
      type: 'function-failed',
      error: { name: 'RangeError', message: 'No.', code: 'E1' },
    });
    const madeUp = await f.failure({ code: '_raise(CloudError("x", "unavailable", None, 1))' });
    expect(madeUp.type).toBe('function-failed');
  });

  test('gives threads their own replies in any order, and loses none of their updates', async () => {
    const held: (() => void)[] = [];
    using f = start(
      `from concurrent.futures import ThreadPoolExecutor
def main(cloud):
    with ThreadPoolExecutor(8) as pool:
        list(pool.map(lambda _: cloud.update("n", lambda n: n + 1, 0), range(200)))
        return list(pool.map(lambda n: cloud.invoke("g", {"n": n}), range(8)))`,
      {
        answer: (request, reply) => {
          if (request.type !== 'invoke') return undefined;
          held.unshift(() => reply({ status: 'values', values: [request.values.get('n')] }));
          if (held.length === 8) for (const release of held) release();
          return 'later';
        },
      },
    );
    expect(await f.result()).toEqual([0, 1, 2, 3, 4, 5, 6, 7]);
    expect(f.keys.get('n')).toBe('200');
    expect(f.disposition).toBe('keep');
  });

  test('a call finishes the threads and tasks that its function has left, or fails', async () => {
    const source = `import asyncio, threading, time
from concurrent.futures import ThreadPoolExecutor
pool = ThreadPoolExecutor(1)
async def main(cloud, how):
    def move():
        cloud.put("a", 1)
        time.sleep(0.01)
        if how == "failing thread": raise ValueError("late")
        cloud.put("b", 1)
    async def move_later(seconds):
        await asyncio.sleep(seconds)
        if how == "failing task": raise ValueError("late")
        await asyncio.to_thread(move)
    if how == "pool": pool.submit(move)
    if how == "daemon": threading.Thread(target=threading.Event().wait, daemon=True).start()
    if "thread" in how: threading.Thread(target=move).start()
    if "early" in how:
        asyncio.create_task(move_later(600))
        await asyncio.sleep(0)
    if "task" in how: asyncio.create_task(move_later(0.01))`;
    using f = start(source, { answer: () => ({ status: 'done' }) });
    for (const how of ['thread', 'pool', 'task']) {
      await f.result({ how });
      expect(f.requests.splice(0), how).toMatchObject([{ key: 'a' }, { key: 'b' }]);
    }
    await f.result({ how: 'daemon' });
    expect(f.lines).toEqual([]);
    await f.result({ how: 'early' });
    expect(f.lines).toEqual([expect.stringContaining('is cancelled')]);
    for (const how of ['failing thread', 'failing task'])
      expect((await f.failure({ how })).detail).toContain('ValueError: late');
    expect((await f.failure({ how: 'early task' })).detail).toContain('Only a part of that work');
  });

  test('a coroutine that is never awaited fails its own call, and no later one', async () => {
    const source = `import gc
async def credit(): pass
def main(how):
    if how == "forgotten": credit()
    if how == "closed": credit().close()
    if how == "left in a cycle":
        cycle = [credit()]
        cycle.append(cycle)
    if how == "later": gc.collect()`;
    using f = start(source);
    expect((await f.failure({ how: 'forgotten' })).detail).toContain('credit() was never awaited');
    for (const how of ['closed', 'left in a cycle', 'later'])
      expect(await f.result({ how }), how).toBeNull();
  });

  test('work that fails before the return fails the call, unless the function has seen its error', async () => {
    const source = `import asyncio
def fail(): raise ValueError("early")
async def fail_later(): fail()
async def main(how):
    import threading
    from concurrent.futures import ThreadPoolExecutor, wait
    if how == "thread":
        thread = threading.Thread(target=fail)
        thread.start()
        thread.join()
    if "pool" in how:
        future = ThreadPoolExecutor(1).submit(fail)
        wait([future])
        if "seen" in how: future.exception()
    if "task" in how:
        task = asyncio.create_task(fail_later())
        await asyncio.wait([task])
        if "seen" in how: task.exception()
    if how == "seen by await":
        await asyncio.gather(asyncio.to_thread(fail), fail_later(), return_exceptions=True)
    return how`;
    using f = start(source);
    for (const how of ['thread', 'pool', 'task'])
      expect((await f.failure({ how })).detail, how).toContain('ValueError: early');
    for (const how of ['seen pool', 'seen task', 'seen by await'])
      expect(await f.result({ how })).toBe(how);
  });

  test('cancel passes failed=True on', async () => {
    const source = 'def main(cloud): cloud.cancel("a", failed=True); cloud.cancel("b")';
    using f = start(source, { answer: () => ({ status: 'done' }) });
    await f.result();
    expect(f.requests).toEqual([
      { type: 'cancel', run: 'a', takesFailed: true },
      { type: 'cancel', run: 'b' },
    ]);
  });

  test('refuses an earlier call, and gives up an instance whose thread still waits', async () => {
    let release = (): void => undefined;
    let waits = 0;
    using f = start(
      `import threading
kept = []
def main(cloud, waits=False):
    kept.append(cloud)
    if waits:
        threading.Thread(target=cloud.recv, daemon=True).start()
        return cloud.sleep(1)
    kept[0].put("a", len(kept))`,
      {
        answer: ({ type }, reply) => {
          if (type === 'put') return undefined;
          if (type === 'sleep') release = () => reply({ status: 'done' });
          if ((waits += 1) === 2) release();
          return 'later';
        },
      },
    );
    await f.result();
    expect((await f.failure()).error).toMatchObject({ code: 'cancelled' });
    expect([f.keys.get('a'), f.disposition]).toEqual(['1', 'keep']);
    await f.result({ waits: true });
    expect(f.disposition).toBe('discard');
  });
});

describe.skipIf(isSkipped)('values', slow, () => {
  const head = `import collections, dataclasses, datetime, decimal, numpy as np
@dataclasses.dataclass
class Point:
    x: object
loop = []
loop.append(loop)`;

  test('become JSON, or are refused with their place', async () => {
    using f = start(evaluating(head));
    const array = (dtype: string, shape: number[], data: number[]) => ({
      $ndarray: dtype,
      shape,
      data: bytes(Buffer.from(data)),
    });
    const written = {
      'None, 1.0, 2**53, "\\ud800é", {1: 2, None: 3}': [
        null,
        1,
        2 ** 53,
        '\uD800é',
        { 1: 2, null: 3 },
      ],
      'decimal.Decimal("1.50"), np.float32(0.5), np.bool_(1), {np.int64(4): 5}': [
        1.5,
        0.5,
        true,
        { 4: 5 },
      ],
      'decimal.Decimal("0.10"), decimal.Decimal(0.1), {"7": {7: 1}}': [0.1, 0.1, { 7: { 7: 1 } }],
      'np.array([["a", "é"]]), np.array(["2030-01-02", "NaT"], "M8[ns]")': [
        { $ndarray: 'str', shape: [1, 2], data: ['a', 'é'] },
        { $ndarray: 'datetime64[ns]', shape: [2], data: ['2030-01-02', null] },
      ],
      'Point(datetime.date(2030, 1, 2)), np.datetime64("2030-01-02", "ns")': [
        { x: '2030-01-02' },
        '2030-01-02T00:00:00.000000000',
      ],
      'b"", bytearray(b"a"), memoryview(b"abc")[::2]': [bytes(''), bytes('a'), bytes('ac')],
      '{"b": b"b" * 5000, 1: b"a" * 5000}': {
        b: bytes('b'.repeat(5_000)),
        1: bytes('a'.repeat(5_000)),
      },
      'np.array([[1, 2], [3, 4]], ">u2").T': array('uint16', [2, 2], [1, 0, 3, 0, 2, 0, 4, 0]),
      'np.array(True), np.zeros((0, 2), "f4")': [
        array('bool', [], [1]),
        array('float32', [0, 2], []),
      ],
    };
    for (const [code, value] of Object.entries(written))
      expect(await f.result({ code }), code).toEqual(value);
    const refused = {
      '{"a": [0, float("nan")]}': "at ['a'][1] is nan",
      'Point({1})': "at ['x'] is of the type set, which JSON does not have: use sorted(it)",
      'decimal.Decimal("Infinity")': 'is inf',
      '{(1, 2): 3}': 'has the key (1, 2)',
      '{"v": {"7": 1, 7: 2}}': "at ['v'] has the keys '7' and 7, which are one key",
      '{None: 1, "null": 2}': 'one key',
      '{datetime.date(2030, 1, 2): 1, "2030-01-02": 2}': 'one key',
      'decimal.Decimal("12345678901234567.89")': 'would lose digits',
      'decimal.Decimal(1) / 3': 'would lose digits',
      'np.zeros(1, "i4,i4")': 'use .tolist()',
      'np.ma.array([1], mask=[1])': 'masked array',
      'collections.deque()': 'use list(it)',
      '-(2**60)': 'too large for a number',
      loop: 'refers to itself',
    };
    for (const [code, words] of Object.entries(refused))
      expect((await f.failure({ code })).error?.message, code).toContain(words);
    for (const code of [
      'b"x" * 13_000_000',
      'cloud.put("a", "x" * 17_000_000)',
      'b"x" * 110_000_000',
      '["x" * 1000] * 20_000',
    ])
      expect((await f.failure({ code })).type, code).toBe('value-too-large');
    expect(f.disposition).toBe('keep');
  });

  test('come back as bytes and arrays, small or large, from their text or their decoded form', async () => {
    using f = start(evaluating(head), {
      answer: (request) => {
        const text =
          request.type === 'get' && request.keys[0] === 'hot' ? f.keys.get('a') : undefined;
        if (text === undefined) return undefined;
        // The text is of no use, so the value can only come from the leaves.
        return { status: 'values', values: ['0'], decoded: [decodeForIsolates(text)] };
      },
    });
    const check = `(lambda v: [v["x"].flags.writeable, v["x"].shape, int(v["x"].sum()),
      type(v["data"]).__name__, len(v["data"]), v["z"][:1]])`;
    for (const [size, key] of [
      [2, 'a'],
      [50_000, 'a'],
      [50_000, 'hot'],
    ] as const) {
      const value = `{"x": np.ones((${size}, 2)), "data": b"d" * ${size}, "z": b"z" * ${size}}`;
      await f.result({ code: `cloud.put("a", ${value})` });
      const found = await f.result({ code: `${check}(cloud.get("${key}"))` });
      expect(found).toEqual([true, [size, 2], 2 * size, 'bytes', size, bytes('z')]);
      // As between two nodes of a DAG.
      const given = await f.result({ code: value });
      expect(await f.result({ code: `${check}(given)`, given })).toEqual(found);
    }
    const lookAlikes = [
      { $bytes: 'eA' },
      { $ndarray: 'float32', shape: [9], data: bytes('abcd') },
      { $ndarray: 'object', shape: [1], data: bytes('12345678') },
      { $ndarray: 'str', shape: [2], data: ['a', null] },
      { $table: 'DataFrame', columns: ['a'], rows: [[1, 2]] },
      ['NaN', bytes('x'.repeat(9_000))],
    ];
    expect(await f.result({ code: 'given', given: lookAlikes })).toEqual(lookAlikes);
  });
});

describe.skipIf(isSkipped)('errors and output', slow, () => {
  test('an error has the frames of the author, the innermost file and line, and its cause', async () => {
    using f = start(
      '\uFEFFfrom lib import money\r\n\r\ndef main(text):\r\n\treturn money.parse(text)\r\n',
      {
        files: {
          'lib/money.py':
            'import json\ndef parse(text):\n    try:\n        return json.loads(text)\n' +
            '    except ValueError as error:\n        raise KeyError("price") from error\n',
        },
      },
    );
    const { type, error } = await f.failure({ text: '{' });
    expect(type).toBe('function-failed');
    expect(error).toMatchObject({ name: 'KeyError', file: 'lib/money.py', line: 6 });
    expect(error?.cause).toMatchObject({ name: 'JSONDecodeError', line: 4 });
    expect(error?.stack).toContain('File "f.py", line 4, in main\n    return money.parse(text)');
    expect(error?.stack).not.toMatch(/decoder\.py|stormglass/u);
    expect(await f.result({ text: '1' })).toBe(1);
  });

  test('a module that fails to load costs its instance, and sys.exit does not', async () => {
    using broken = start('import absent_package\ndef main(): pass');
    expect((await broken.failure()).error).toMatchObject({
      line: 1,
      message: expect.stringContaining('`packages`'),
    });
    using exiting = start('import sys\ndef main(): sys.exit(3)');
    expect((await exiting.failure()).error).toMatchObject({ name: 'SystemExit', message: '3' });
    expect([broken.disposition, exiting.disposition]).toEqual(['discard', 'keep']);
  });

  test('print and logging keep their levels, and a secret of several lines stays whole', async () => {
    using f = start(`import logging, os, sys
def main(cloud):
    print("a", 1); print("b", file=sys.stderr); sys.stdout.buffer.write(b"c\\n"); cloud.log({"d": 1})
    logging.info("hidden"); logging.warning("e %s", 1)
    own = logging.getLogger("own"); own.addHandler(logging.StreamHandler())
    own.setLevel("DEBUG"); own.debug("once")
    logging.basicConfig(level=logging.INFO, format="<%(message)s>"); logging.info("g")
    print(cloud.secret("PEM"))
    if (pid := os.fork()) == 0:
        return print("child")
    os.waitpid(pid, 0)
    print("x" * 9000, end="")`);
    await f.result({}, { secrets: new Map([['PEM', 'one\ntwo\n']]) });
    expect(f.lines).toEqual([
      ...['info a 1', 'error b', 'info c', "info {'d': 1}", 'warn e 1', 'debug once', 'info <g>'],
      ...['info one\ntwo\n', 'info child', `info ${'x'.repeat(4_000)}…`],
    ]);
  });
});

describe.skipIf(isSkipped)('frames', slow, () => {
  test("stay whole while a signal's handler prints", async () => {
    using f = start(`import signal
def main(cloud):
    signal.signal(signal.SIGALRM, lambda *_: print("tick"))
    signal.setitimer(signal.ITIMER_REAL, 0.002, 0.002)
    for _ in range(3):
        cloud.put("a", b"x" * 6_000_000)
    signal.setitimer(signal.ITIMER_REAL, 0)
    return len(cloud.get("a"))`);
    expect(await f.result()).toBe(6_000_000);
  });
});

describe.skipIf(isSkipped)('forms', slow, () => {
  test('ports are passed by name, through decorators, also before a / and after a *', async () => {
    using f = start(`import functools
def twice(function):
    @functools.wraps(function)
    def wrapper(*a, **k): return [function(*a, **k)] * 2
    return wrapper
@twice
def main(a, b=2, c=3, /, *rest, cloud, d, e=5, **more):
    return [a, b, c, d, e, cloud.invocation.id]`);
    const once = [1, 2, 30, null, 5, 'run1'];
    expect(await f.result({ a: 1, c: 30 })).toEqual([once, once]);
  });

  test('async functions share one loop, and their leftover tasks are cancelled', async () => {
    using f = start(`import asyncio
seen = []
async def linger():
    try: await asyncio.Event().wait()
    finally: seen.append("cancelled")
async def main(cloud, wrong=False):
    if wrong: await cloud.get("a")
    seen.append(id(asyncio.get_running_loop()))
    task = asyncio.create_task(linger())
    await asyncio.gather(asyncio.to_thread(cloud.put, "a", 1), asyncio.sleep(0))
    return list(seen)`);
    const [loop] = (await f.result()) as number[];
    expect(await f.result()).toEqual([loop, 'cancelled', loop]);
    expect((await f.failure({ wrong: true })).detail).toContain('leave out `await`');
  });

  test('a wrong import names the remedy that fits it', async () => {
    using f = start('def main(line): exec(line)');
    const detailOf = async (line: string) => (await f.failure({ line })).detail;
    expect(await detailOf('import absent')).toContain('requirements.txt');
    expect(await detailOf('import lib.absent')).toMatch(/No module named 'lib'\.$/u);
    expect(await detailOf('from .helper import x')).toContain('Leave out the leading dots');
  });

  const event = {
    ...{
      version: '2.0',
      routeKey: 'POST /a',
      rawPath: '/a',
      rawQueryString: 'q=1',
      body: '{"n":1}',
    },
    headers: { 'x-token': 't' },
    requestContext: { http: { method: 'POST' } },
  };

  test("a Lambda handler gets Lambda's context and variables", async () => {
    using f = start(
      `import base64, os
REGION = os.environ["AWS_DEFAULT_REGION"]
def lambda_handler(event, context):
    context.cloud.put("a", [REGION, os.environ["AWS_LAMBDA_FUNCTION_NAME"], context.invoked_function_arn,
        context.function_version, context.aws_request_id,
        0 < context.get_remaining_time_in_millis() <= 60000, event])
    return {"isBase64Encoded": True, "body": base64.b64encode(b"x")}`,
      { env: { AWS_REGION: 'eu-north-1' } },
    );
    expect(await f.result()).toEqual({ isBase64Encoded: true, body: 'eA==' });
    const arn = 'arn:aws:lambda:eu-north-1:000000000000:function:f';
    expect(JSON.parse(f.keys.get('a') ?? '')).toEqual([
      'eu-north-1',
      'f',
      arn,
      '3',
      'run1',
      true,
      {},
    ]);
  });

  test('a handler that reads format 1.0 gets it, with headers in any spelling', async () => {
    using f = start(`def handler(event, cloud):
    token = event["headers"].get("X-Token")
    return event["httpMethod"], event["queryStringParameters"], token, cloud.invocation.id`);
    expect(await f.result({ event })).toEqual(['POST', { q: '1' }, 't', 'run1']);
  });

  test("OpenLambda's function gets the body of a request, and any other value as it is", async () => {
    using f = start('def f(event):\n    return event');
    expect(await f.result({ event })).toMatchObject({ statusCode: 200, body: '{"n":1}' });
    expect(await f.result({ event: { ...event, body: '{' } })).toMatchObject({ statusCode: 400 });
    expect(await f.result({ event: { requestContext: 4 } })).toEqual({ requestContext: 4 });
  });

  test("Cloudburst's library flushes puts, lists messages, and keeps Anna's registers", async () => {
    const mail = ['1', '2'];
    using f = start(
      `def peer(cloudburst, key):
    from anna.lattices import LWWPairLattice
    cloudburst.put(key, LWWPairLattice(0, b"x"))
    cloudburst.send("gone", 1)
    found = cloudburst.get([key, "absent"])
    return found[key].reveal(), found["absent"], cloudburst.get(key, deserialize=False), cloudburst.recv()`,
      {
        answer: ({ type }) => {
          if (type === 'send')
            return { status: 'refused', failure: { type: 'receiver-gone', detail: '' } };
          const message = type === 'recv' ? mail.shift() : undefined;
          return message === undefined ? undefined : { status: 'message', from: 'p', message };
        },
      },
    );
    expect(await f.result({ key: 'a' })).toEqual([
      bytes('x'),
      null,
      bytes('x'),
      [
        ['p', 1],
        ['p', 2],
      ],
    ]);
    expect(f.requests.slice(0, 2).map(({ type }) => type)).toEqual(['put', 'flush']);
  });

  test("Cloudburst's class is made once for the values of its constructor", async () => {
    using f = start(`class Sum:
    def __init__(self, cloudburst, first): self.total = first
    def run(self, cloudburst, more):
        self.total += more
        return self.total`);
    const totals = [];
    for (const first of [10, 10, 20]) totals.push(await f.result({ first, more: 1 }));
    expect(totals).toEqual([11, 12, 21]);
  });
});

describe.skipIf(isSkipped).each(['def', 'async def'])(
  'a generator made with %s',
  slow,
  (keyword) => {
    const source = `${keyword} main(cloud, size=0):
    try:
        seen = []
        for n in range(3):
            seen.append(n)
            yield "x" * size or seen
    finally:
        cloud.put("last", n)`;

    test('gives the list of its values, each as it was when yielded', async () => {
      using f = start(source);
      expect(await f.result()).toEqual([[0], [0, 1], [0, 1, 2]]);
      expect((await f.failure({ size: 9_000_000 })).type).toBe('value-too-large');
      expect(f.keys.get('last')).toBe('1');
    });

    test('streams them, and is closed when the caller hangs up', async () => {
      using f = start(source, {
        answer: ({ type }) => (type === 'chunk' ? values(f.requests.length < 4) : undefined),
      });
      await f.result();
      expect(f.requests).toEqual([
        { type: 'chunk', chunk: { kind: 'open' } },
        { type: 'chunk', chunk: { kind: 'event', value: '[0]' } },
        { type: 'chunk', chunk: { kind: 'drain' } },
        { type: 'chunk', chunk: { kind: 'event', value: '[0,1]' } },
        { type: 'chunk', chunk: { kind: 'drain' } },
        { type: 'put', key: 'last', value: '1' },
      ]);
    });

    test('waits for few of many quick values, and fails at one that is refused', async () => {
      const rows = `${keyword} main(cloud, last):
    for n in range(5000): yield n
    yield 2**last
    cloud.put("after", 1)`;
      using f = start(rows, {
        answer: ({ type }) => (type === 'chunk' ? values(true) : undefined),
      });
      await f.result({ last: 0 });
      const sent = Object.groupBy(f.requests, (request) => request.chunk?.kind);
      expect(sent.event.flatMap(({ chunk }) => chunk.value.split('\n')).map(Number)).toEqual([
        ...Array(5000).keys(),
        1,
      ]);
      expect(sent.drain.length).toBeLessThan(2500);
      expect(sent.event.length).toBeLessThan(2500);
      f.keys.clear();
      expect((await f.failure({ last: 100 })).detail).toContain('1267650600228229401496703205376');
      expect(f.keys.size).toBe(0);
    });

    test('sends the last values of a burst while it blocks', async () => {
      const blocking = `import time
${keyword} main():
    for n in range(500): yield {"n": n, "text": "ü\\0"}
    yield "last"
    time.sleep(1000)`;
      using f = start(blocking, {
        answer: ({ type }) => (type === 'chunk' ? values(true) : undefined),
      });
      void f.result().catch(() => undefined);
      const sent = () =>
        f.requests.flatMap(({ chunk }) => (chunk?.kind === 'event' ? chunk.value.split('\n') : []));
      await expect.poll(() => sent().at(-1), { timeout: slow.timeout }).toBe('"last"');
      expect(sent().slice(0, -1)).toEqual(
        Array.from({ length: 500 }, (_, n) => JSON.stringify({ n, text: 'ü\0' })),
      );
    });

    const asBody = `${keyword} rows(cloud, last):
    try:
        yield "é,"
        yield last
    finally:
        cloud.delete("closed")
def main(cloud, last):
    return {"statusCode": 201, "headers": {"x-a": "1"}, "body": rows(cloud, last)}`;
    const head = { statusCode: 201, headers: { 'x-a': '1' } };

    test("is a response's whole body if the call does not stream", async () => {
      using f = start(asBody);
      expect(await f.result({ last: 'b' })).toEqual({ ...head, body: 'é,b' });
      const encoded = { ...head, body: bytes('é,b').$bytes, isBase64Encoded: true };
      expect(await f.result({ last: bytes('b') })).toEqual(encoded);
      expect((await f.failure({ last: 1 })).detail).toContain('a str or bytes');
    });

    test("streams as a response's body, until the caller hangs up", async () => {
      using f = start(asBody, {
        answer: ({ type }) => (type === 'chunk' ? values(f.requests.length < 2) : undefined),
      });
      await f.result({ last: 'b' });
      expect(f.requests).toEqual([
        { type: 'chunk', chunk: { kind: 'open', response: JSON.stringify(head), isLazy: true } },
        { type: 'chunk', chunk: { kind: 'bytes', base64: bytes('é,').$bytes } },
        { type: 'chunk', chunk: { kind: 'drain' } },
        { type: 'delete', key: 'closed' },
      ]);
    });
  },
);

describe.skipIf(isSkipped)('HTTP', slow, () => {
  const head = `import asyncio, http.client, smtplib, socket, urllib.error, urllib.request, httpx, requests
async def _speak(data):
    reader, writer = await asyncio.open_connection("cache.example", 6379)
    writer.write(data)
    await reader.read()
def _catch(kind, action):
    try: action()
    except kind as error: return str(error)`;
  const response = (body: string, more: object = {}): CloudReply => ({
    status: 'fetched',
    outcome: {
      ...{
        type: 'response',
        status: 200,
        statusText: 'OK',
        url: '',
        isRedirected: false,
        headers: [],
      },
      ...{ body, isBase64Encoded: false, bytes: body.length, ...more },
    },
  });
  const sent = (f: LoneInstance): FetchRequest[] =>
    f.requests.splice(0).flatMap((request) => (request.type === 'fetch' ? request.request : []));

  function answer(asked: CloudRequest): CloudReply | 'later' | undefined {
    if (asked.type !== 'fetch') return undefined;
    const { pathname, host } = new URL(asked.request.url);
    const refusal = {
      type: 'error',
      code: 'host-not-allowed',
      message: "It isn't listed.",
    } as const;
    if (host.startsWith('refused')) return { status: 'fetched', outcome: refusal };
    if (host.startsWith('bucket')) return response('');
    if (pathname === '/silent') return 'later';
    if (pathname === '/moved')
      return response('', { status: 302, headers: [['location', '/here']] });
    return pathname === '/binary'
      ? response('/wA=', { isBase64Encoded: true })
      : response('{"é":1}');
  }

  test('urllib, requests and httpx send through fetch', async () => {
    using f = start(evaluating(head), { answer });
    const url = 'https://api.example/a?b=1';
    for (const code of [
      `urllib.request.urlopen(urllib.request.Request("${url}", "é".encode(), {"X-A": "1"})).read().decode()`,
      `requests.post("${url}", iter([b"\\xc3", b"\\xa9"]), headers={"X-A": "1"}).content.decode()`,
      `httpx.post("${url}", content="é", headers={"X-A": "1"}).text`,
    ]) {
      expect(await f.result({ code }), code).toBe('{"é":1}');
      const headers = expect.arrayContaining([['x-a', '1']]);
      expect(sent(f), code).toEqual([
        {
          method: 'POST',
          url,
          headers,
          body: 'é',
          isBase64Encoded: false,
          redirect: 'manual',
          isVerbatim: true,
        },
      ]);
    }
    const binary = 'requests.put("http://[fd00::7]:81/binary", b"\\xff").content';
    expect(await f.result({ code: binary })).toEqual({ $bytes: '/wA=' });
    expect(sent(f)).toMatchObject([
      { url: 'http://[fd00::7]:81/binary', body: '/w==', isBase64Encoded: true },
    ]);
    await f.result({ code: 'requests.get("http://api.example/moved").text' });
    expect(sent(f).map((one) => one.url)).toEqual([
      'http://api.example/moved',
      'http://api.example/here',
    ]);
    await f.result({
      code: 'http.client.HTTPConnection("api.example").request("DELETE", "/silent")',
    });
    expect(sent(f)).toMatchObject([{ method: 'DELETE' }]);
  });

  test("refusals and timeouts are each library's own errors, and say why", async () => {
    using f = start(evaluating(head), { answer });
    const caught = (kind: string, action: string) =>
      f.result({ code: `_catch(${kind}, lambda: ${action})` });
    const [refused, silent] = [
      '"https://refused.example"',
      '"http://api.example/silent", timeout=0.01',
    ];
    expect(await caught('urllib.error.URLError', `urllib.request.urlopen(${refused})`)).toContain(
      'host-not-allowed',
    );
    expect(await caught('requests.ConnectionError', `requests.get(${refused})`)).toContain(
      'host-not-allowed',
    );
    expect(await caught('httpx.NetworkError', `httpx.get(${refused})`)).toContain(
      'host-not-allowed',
    );
    expect(await caught('requests.ReadTimeout', `requests.get(${silent})`)).toContain('timed out');
    expect(await caught('httpx.ReadTimeout', `httpx.get(${silent})`)).toContain('timed out');
    expect(f.requests.filter(({ type }) => type === 'abort')).toHaveLength(2);
    for (const code of [
      'smtplib.SMTP("mail.example", local_hostname="f")',
      'socket.create_connection(("cache.example", 6379)).sendall(b"*1\\r\\n")',
      'asyncio.run(_speak(b"*1\\r\\n"))',
    ])
      expect((await f.failure({ code })).detail, code).toContain('A function has no sockets');
  });

  test('boto3 signs and sends with the settings of env, and its error names a refusal', async () => {
    const env = {
      AWS_REGION: 'eu-north-1',
      AWS_ACCESS_KEY_ID: 'id',
      AWS_SECRET_ACCESS_KEY: 'key',
    };
    using f = start(evaluating('import boto3'), { env, answer });
    await f.result({
      code: 'boto3.client("s3").put_object(Bucket="bucket", Key="a", Body=b"some text") and 1',
    });
    expect(sent(f)).toMatchObject([
      {
        method: 'PUT',
        url: 'https://bucket.s3.eu-north-1.amazonaws.com/a',
        body: expect.stringContaining('some text'),
        headers: expect.arrayContaining([['accept-encoding', 'identity']]),
      },
    ]);
    const code = 'boto3.client("dynamodb", endpoint_url="https://refused.example").list_tables()';
    expect((await f.failure({ code })).detail).toContain('host-not-allowed');
    expect(sent(f)).toHaveLength(1);
  });

  test('a refused host is logged once, and a library does not ask for it again', async () => {
    using f = start(
      `import requests
def main():
    session = requests.Session()
    session.mount("https://", requests.adapters.HTTPAdapter(max_retries=requests.adapters.Retry(5)))
    for _ in range(2):
        try: session.get("https://refused.example")
        except requests.ConnectionError: pass`,
      { answer },
    );
    await f.result();
    expect(sent(f)).toHaveLength(2);
    expect(f.lines).toEqual(["warn A request was refused: It isn't listed. (host-not-allowed)"]);
  });

  const ASYNC_CLIENTS = {
    httpx: `async with httpx.AsyncClient(timeout=seconds) as client:
        async with client.stream("POST", url, content=b"x" * 300_000) as response:
            async for part in response.aiter_bytes(): yield part`,
    aiohttp: `async with aiohttp.ClientSession(timeout=aiohttp.ClientTimeout(seconds)) as client:
        async with client.post(url, data=b"x" * 300_000, expect100=True) as response:
            async for part in response.content.iter_any(): yield part`,
  };

  test.each(Object.entries(ASYNC_CLIENTS))(
    '%s sends side by side under asyncio, streams, times out and names a refusal',
    async (library, body) => {
      const held: (() => void)[] = [];
      const parts = ['one', 'two'.repeat(200_000), ''];
      using f = start(
        `import asyncio, ${library}
async def parts(url, seconds):
    ${body}
async def main(cloud, urls, seconds=60):
    async def read(url):
        whole = b""
        async for part in parts(url, seconds):
            if part == b"one": cloud.delete("first")
            whole += part
        return whole[-9:].decode(), len(whole)
    return await asyncio.gather(*map(read, urls))`,
        {
          answer: (asked, reply) => {
            if (asked.type === 'read')
              return response(parts.shift() ?? '', parts.length > 0 ? { isStreamed: true } : {});
            if (asked.type !== 'fetch') return undefined;
            const { url } = asked.request;
            if (url.includes('model')) return response('', { isStreamed: true });
            if (!url.includes('both')) return answer(asked);
            held.unshift(() => reply(response(url.slice(0, 5))));
            if (held.length === 2) for (const release of held) release();
            return 'later';
          },
        },
      );
      expect(await f.result({ urls: ['https://both.example', 'http://both.example'] })).toEqual([
        ['https', 5],
        ['http:', 5],
      ]);
      expect(sent(f).map((one) => one.body?.length)).toEqual([300_000, 300_000]);
      expect(await f.result({ urls: ['https://model.example'] })).toEqual([['twotwotwo', 600_003]]);
      const steps = f.requests.map(({ type }) => type);
      expect(steps.indexOf('delete')).toBeGreaterThan(0);
      const late = await f.failure({ urls: ['https://api.example/silent'], seconds: 0.5 });
      expect([late.error?.name, f.disposition]).toEqual([
        expect.stringContaining('Timeout'),
        'keep',
      ]);
      const { detail } = await f.failure({ urls: ['https://refused.example'] });
      expect(detail).toContain('host-not-allowed');
    },
  );

  test('a streamed body keeps its length, and is read to its end before its last byte is given', async () => {
    const parts = ['ab', 'c', ''];
    using f = start(evaluating(head), {
      answer: ({ type }) =>
        type === 'fetch'
          ? response('', { isStreamed: true, headers: [['content-length', '3']] })
          : response(parts.shift() ?? '', parts.length > 0 ? { isStreamed: true } : {}),
    });
    const post = 'urllib.request.urlopen("http://api.example/./a/../%7e", b"1")';
    const code = `(lambda r: [r.length, r.read().decode()])(${post})`;
    expect(await f.result({ code })).toEqual([3, 'abc']);
    await f.result({ code: `${post}.close()` });
    expect(f.requests.map(({ type }) => type)).toEqual(['fetch', 'read', 'read', 'read', 'fetch']);
    expect(sent(f)[0]?.url).toBe('http://api.example/./a/../%7e');
  });

  test.each([
    ['requests', 'requests.get(url, stream=True).iter_lines()'],
    ['urllib', 'urllib.request.urlopen(url)'],
    ['httpx', 'stack.enter_context(httpx.stream("GET", url)).iter_lines()'],
  ])(
    '%s reads each line of a streamed response before the next part is asked for',
    async (name, lines) => {
      const parts = ['one\nt', 'wo\n', ''];
      using f = start(
        `import contextlib, ${name === 'urllib' ? 'urllib.request' : name}
def main(cloud, url="https://model.example"):
    with contextlib.ExitStack() as stack:
        for line in ${lines}:
            cloud.delete((line if isinstance(line, str) else line.decode()).strip())`,
        {
          answer: ({ type }) => {
            if (type === 'delete') return undefined;
            const part = type === 'fetch' ? '' : (parts.shift() ?? '');
            return response(part, parts.length > 0 ? { isStreamed: true } : {});
          },
        },
      );
      await f.result();
      const steps = f.requests.map((request) =>
        request.type === 'delete' ? request.key : request.type,
      );
      expect(steps).toEqual(['fetch', 'read', 'one', 'read', 'two', 'read']);
    },
  );
});
