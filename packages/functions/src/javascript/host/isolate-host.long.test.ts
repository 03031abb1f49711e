import { setFlagsFromString } from 'node:v8';
import type { FunctionDefinition } from '@stormglass/core';
import type { FunctionCall, Outcome } from '@stormglass/runtime';
import ivm from 'isolated-vm';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { compileBridge } from './bridge-script.ts';
import { createIsolateHost, type IsolateHostOptions } from './isolate-host.ts';
import { defineFunction } from './testkit/define-function.ts';
import {
  describeFunctionHostContract,
  HostStage,
  PendingReplies,
} from './testkit/describe-function-host-contract.ts';

describeFunctionHostContract('isolated-vm', {
  makeHost: () => createIsolateHost(),
  define: defineFunction,
});

function isBridgeCacheRejected(): boolean | undefined {
  const isolate = new ivm.Isolate();
  const { cachedDataRejected } = compileBridge(isolate, ['./entries.ts']);
  isolate.dispose();
  return cachedDataRejected;
}

test("after a change of V8's flags, only one isolate compiles the bridge again", () => {
  isBridgeCacheRejected();
  // A worker's idle collector makes these changes whenever traffic begins or ends.
  for (const flag of ['--no-memory-reducer-favors-memory', '--memory-reducer-favors-memory']) {
    setFlagsFromString(flag);
    expect([1, 2, 3].map(() => isBridgeCacheRejected())).toEqual([true, false, false]);
  }
});

test('a function whose requests are all answered synchronously still yields to the event loop', async () => {
  const stage = new HostStage(createIsolateHost());
  let turns = 0;
  const turn = (): void => {
    turns += 1;
    if (stage.outcomes.size === 0) setImmediate(turn);
  };
  setImmediate(turn);
  const asks = defineFunction(`export default async (cloud) => {
    while ((await cloud.get('turns')) <= 2);
    return 'done'
  }`);
  const result = await stage.result(asks, {
    answer: (_request, reply) => reply({ status: 'values', values: [String(turns)] }),
  });
  expect(result).toBe('done');
  expect(turns).toBeGreaterThan(2);
  stage.host.close();
});

test('a chain of calls that start each other yields to the event loop', async () => {
  const host = createIsolateHost();
  const definition = defineFunction(
    'export default () => { const end = Date.now() + 30; while (Date.now() < end); }',
  );
  const done = Promise.withResolvers<undefined>();
  let ended = 0;
  const finished = (): void => {
    ended += 1;
    if (ended < 6) start();
    else done.resolve(undefined);
  };
  const listener = { request: () => undefined, log: () => undefined, finished };
  const start = (): void => host.start({ id: `c${ended}`, definition, arguments: [] }, listener);
  start();
  expect(ended).toBeLessThan(6);
  await done.promise;
  host.close();
});

test('calls that wait for a later turn can all be cancelled before one of them runs', async () => {
  const host = createIsolateHost();
  const definition = defineFunction(
    'export default () => { const end = Date.now() + 60; while (Date.now() < end); }',
  );
  const ended: string[] = [];
  const start = (id: string): void => {
    const finished = (): void => {
      if (ended.push(id) === 1) for (const next of ['b', 'c']) start(next);
    };
    const listener = { request: () => undefined, log: () => undefined, finished };
    host.start({ id, definition, arguments: [] }, listener);
  };
  start('a');
  for (const id of ['b', 'c']) host.cancel(id);
  await new Promise(setImmediate);
  expect(ended).toEqual(['a']);
  host.close();
});

describe('instances', () => {
  const stages: HostStage[] = [];
  const openStage = (options: Partial<IsolateHostOptions> = {}): HostStage => {
    const stage = new HostStage(createIsolateHost({ ...options }));
    stages.push(stage);
    return stage;
  };
  afterEach(() => {
    for (const { host } of stages.splice(0)) host.close();
    vi.useRealTimers();
  });

  const remembers = `let user
    export default async (name, cloud) => { user = name; await cloud.get('x'); return user }`;

  test.each([
    ['make way in a large process', 0, 1],
    ['stay warm in a small process', Infinity, 2],
  ])('[HOST8] functions that keep much memory %s', async (_name, rssMbMax, callsOfOldest) => {
    const stage = openStage({ memoryLimit: { rssMbMax, keptMb: 80 } });
    const keeping = (name: string, megabytes: number) => ({
      ...defineFunction(`const table = new Uint8Array(${megabytes} * 2 ** 20)
        export default () => {
          for (const end = Date.now() + 25; Date.now() < end; );
          return table[0] += 1
        }`),
      name,
    });
    const small = keeping('small', 1);
    const large = ['a', 'b', 'c', 'd'].map((name) => keeping(name, 20));
    for (const definition of [small, ...large]) expect(await stage.result(definition)).toBe(1);
    const calls = [];
    for (const definition of [...large.toReversed(), small])
      calls.push(await stage.result(definition));
    expect(calls).toEqual([2, 2, 2, callsOfOldest, callsOfOldest]);
  });

  test('[HOST8] instances are bounded by memory, not by number', async () => {
    const host = createIsolateHost();
    const stage = new HostStage(host);
    stages.push(stage);
    const small = Array.from({ length: 70 }, (_, n) =>
      defineFunction('export default () => 1', { name: `f${n}` }),
    );
    for (const definition of [...small, ...small]) await stage.run(definition);
    expect(host.coldStarts).toBe(70);
    await startWaiting(
      stage,
      defineFunction(waitsOrLoops, { memoryMb: 256, timeoutMs: 60_000 }),
      150,
    );
    expect(stage.outcomes.size).toBe(140);
  });

  test('[HOST4] a call is not blamed for the heap that idle instances hold', async () => {
    const stage = openStage({ memoryLimit: { heapsMbMax: 64 } });
    const replies = new PendingReplies();
    const takes = defineFunction(
      'export default async (mb, cloud) => { await cloud.get("k"); return Array.from({ length: mb }, () => new Array(131072).fill(1.5)).length }',
      { memoryMb: 32, timeoutMs: 60_000 },
    );
    const burst = Array.from({ length: 40 }, () =>
      stage.run(takes, { arguments: ['0'], answer: replies.answer }),
    );
    await expect.poll(() => replies.pending.length).toBe(40);
    while (replies.pending.length > 0) replies.next({ status: 'none' });
    await Promise.all(burst);
    const tooMuch = { arguments: ['64'] };
    expect(await stage.failure(takes, tooMuch)).toMatchObject({ type: 'unavailable' });
    expect(await stage.failure(takes, tooMuch)).toMatchObject({ type: 'memory-limit' });
  });

  test('[HOST1] forty concurrent callers get their own names', async () => {
    const stage = openStage();
    const replies = new PendingReplies();
    const definition = defineFunction(remembers);
    const results = Array.from({ length: 40 }, (_, n) =>
      stage.result(definition, { arguments: [String(n)], answer: replies.answer }),
    );
    await expect.poll(() => replies.pending.length).toBe(40);
    while (replies.pending.length > 0) replies.next({ status: 'values', values: ['1'] });
    expect(await Promise.all(results)).toEqual(Array.from({ length: 40 }, (_, n) => n));
  });

  test('[HOST2] consecutive calls share an instance', async () => {
    const stage = openStage();
    const counts = defineFunction(
      'let n = 0; export default async (cloud) => { await cloud.get("k"); return ++n }',
    );
    for (const expected of [1, 2, 3]) expect(await stage.result(counts)).toBe(expected);
  });

  test('[HOST2] an instance whose call was interrupted is not reused', async () => {
    const stage = openStage();
    const replies = new PendingReplies();
    const locks = defineFunction(
      `let isLocked = false
      export default async (cloud) => {
        if (isLocked) return 'locked for ever'
        isLocked = true
        await cloud.get('k')
        isLocked = false
      }`,
    );
    void stage.run(locks, { id: 'gone', answer: replies.answer });
    stage.host.cancel('gone');
    expect(await stage.result(locks)).toBeUndefined();
  });

  test('[HOST2] an instance whose call failed while it was suspended is not reused', async () => {
    const stage = openStage();
    const signsIn = defineFunction(
      `let user = 'nobody'
      export default async (name, cloud) => {
        if (name === undefined) return user
        user = name
        try {
          Promise.reject(new Error('unhandled'))
          await cloud.get('k')
        } finally { user = 'nobody' }
      }`,
    );
    await stage.failure(signsIn, { arguments: ['"ann"'], answer: new PendingReplies().answer });
    expect(await stage.result(signsIn)).toBe('nobody');
  });

  test('a call whose time is up before its instance is loaded fails alone', async () => {
    const stage = openStage();
    const replies = new PendingReplies();
    const definition = defineFunction(remembers);
    const first = stage.result(definition, { arguments: ['1'], answer: replies.answer });
    vi.useFakeTimers({ toFake: ['performance'] });
    const late = stage.failure(definition, { leftMs: 5_000 });
    vi.advanceTimersByTime(5_000);
    expect(await late).toMatchObject({ type: 'timeout' });
    replies.next({ status: 'none' });
    expect(await first).toBe(1);
  });

  const waitsOrLoops =
    'export default async (isLoop, cloud) => { while (isLoop); await cloud.recv() }';

  /** Starts calls that keep waiting, and returns their ids once each has an instance. */
  async function startWaiting(
    stage: HostStage,
    definition: FunctionDefinition,
    calls: number,
  ): Promise<string[]> {
    const { pending, answer } = new PendingReplies();
    const ids = Array.from({ length: calls }, () => crypto.randomUUID());
    for (const id of ids) void stage.run(definition, { id, answer });
    await vi.waitUntil(() => pending.length === calls);
    return ids;
  }

  /** Three instances of it fill the share of a heap that instances may have. */
  const heavy = defineFunction(
    `const table = new Array(2 ** 20).fill(0)
    export default async (cloud) => { await cloud.recv(); return table.length }`,
    { memoryMb: 32, timeoutMs: 60_000 },
  );

  /** Makes so many calls wait concurrently, and lets them end. */
  async function burstOf(stage: HostStage, definition: FunctionDefinition, calls: number) {
    const { pending, answer } = new PendingReplies();
    const results = Array.from({ length: calls }, () => stage.result(definition, { answer }));
    while (pending.length < calls) await new Promise(setImmediate);
    for (const reply of pending) reply({ status: 'none' });
    return Promise.all(results);
  }

  test('V8 optimises late only while a call resumes beside other instances', async () => {
    const settings: boolean[] = [];
    const stage = openStage({ setOptimisesLate: (isLate) => settings.push(isLate) });
    const definition = defineFunction(
      'export default async (isBad, cloud) => { await cloud.recv(); if (isBad) Promise.reject(1) }',
    );
    await burstOf(stage, definition, 1);
    expect(settings).toEqual([]);
    await burstOf(stage, definition, 2);
    expect(settings.splice(0)).toEqual([true, false, true, false]);
    const replies = new PendingReplies();
    const failure = stage.failure(definition, { arguments: ['true'], answer: replies.answer });
    replies.next({ status: 'none' });
    await failure;
    expect(settings).toEqual([true, false]);
  });

  test('[HOST21] the instances of a burst stay for a minute, and are gone after two', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const stage = openStage();
    const counts = defineFunction(
      'let calls = 0; export default async (cloud) => { await cloud.recv(); return ++calls }',
    );
    for (const calls of [1, 2, 3]) {
      expect(await burstOf(stage, counts, 3)).toEqual([calls, calls, calls]);
      vi.advanceTimersByTime(59_000);
    }
    vi.advanceTimersByTime(61_000);
    expect(await burstOf(stage, counts, 3)).toEqual([4, 1, 1]);
  });

  test('[HOST4] a call that lacks the memory of a few large, idle instances is retried', async () => {
    const stage = openStage();
    const takes = defineFunction(
      // Two tables stay well below half of the heap, so that the third instance joins their isolate.
      `const table = new Array(14 * 131072).fill(0)
      export default async (mb = 0, cloud) => {
        await cloud.recv()
        return Array.from({ length: mb }, () => new Array(131072).fill(1.5)).length + table[0]
      }`,
      { memoryMb: 64, timeoutMs: 60_000 },
    );
    await burstOf(stage, takes, 3);
    const large = { arguments: ['46'] };
    expect(await stage.failure(takes, large)).toMatchObject({ type: 'unavailable' });
    expect(await stage.result(takes, large)).toBe(46);
  });

  test('[HOST9] cancelled calls do not lower the limit of instances', async () => {
    const stage = openStage({ memoryLimit: { heapsMbMax: 63 } });
    let survivors: string[] = [];
    for (let round = 0; round < 3; round += 1) {
      const ids = await startWaiting(stage, heavy, 3);
      for (const id of [...survivors, ...ids.slice(1)]) stage.host.cancel(id);
      survivors = ids.slice(0, 1);
    }
    expect(stage.outcomes.size).toBe(0);
  });

  test('[HOST9] an isolate that holds much memory is not replaced while a call runs in it', async () => {
    const stage = openStage({ instanceWaitMs: 500, memoryLimit: { heapsMbMax: 40 } });
    const [survivor = '', ...others] = await startWaiting(stage, heavy, 3);
    // The cancelled calls use up the isolate's heap, so the next call needs another isolate.
    for (const id of others) stage.host.cancel(id);
    expect(await stage.run(heavy)).toMatchObject({ failure: { type: 'overloaded' } });
    stage.host.cancel(survivor);
    await startWaiting(stage, heavy, 1);
  });

  test('[HOST9] a broken isolate lowers the limit of instances for ten seconds', async () => {
    vi.useFakeTimers({ toFake: ['performance'] });
    const stage = openStage({ instanceWaitMs: 1_000 });
    const grows = 'for (const all = []; isLoop; ) all.push(new Array(1e6).fill(1.5));';
    const source = waitsOrLoops.replace('while (isLoop);', grows);
    const definition = defineFunction(source, { memoryMb: 64, timeoutMs: 60_000 });
    await startWaiting(stage, definition, 1);
    await stage.failure(definition, { arguments: ['true'] });
    await startWaiting(stage, definition, 16);
    expect(await stage.failure(definition)).toMatchObject({ type: 'overloaded' });
    vi.advanceTimersByTime(10_000);
    await startWaiting(stage, definition, 20);
    // The calls that got an isolate of their own keep it to themselves.
    const endedBefore = stage.outcomes.size;
    await stage.failure(definition, { arguments: ['true'] });
    expect(stage.outcomes.size - endedBefore).toBe(21);
  });

  test('[HOST9] only a repeated cut-off gives calls their own isolates', async () => {
    const stage = openStage();
    const definition = defineFunction(waitsOrLoops, { timeoutMs: 60_000 });
    const lostCalls = [];
    for (let round = 0; round < 3; round += 1) {
      await startWaiting(stage, definition, 2);
      const endedBefore = stage.outcomes.size;
      await stage.run(definition, { arguments: ['true'], sliceMs: 50 });
      lostCalls.push(stage.outcomes.size - endedBefore - 1);
    }
    expect(lostCalls).toEqual([2, 2, 0]);
  });

  test('[HOST3] at the instance limit a call waits, up to a timeout', async () => {
    const stage = openStage({ instanceWaitMs: 1_500, memoryLimit: { heapsMbMax: 32 } });
    const replies = new PendingReplies();
    const first = Array.from({ length: 3 }, () => stage.run(heavy, { answer: replies.answer }));
    await expect.poll(() => replies.pending.length).toBe(3);
    const refusal = {
      type: 'overloaded',
      detail:
        'All 3 instances of the function f that a worker has room for stayed busy. ' +
        'Call it again later, or with fewer concurrent callers.',
      function: 'f',
    };
    expect(await stage.failure(heavy)).toEqual(refusal);
    expect(await stage.failure(heavy, { leftMs: 100 })).toEqual(refusal);
    const next = stage.result(heavy, { answer: (_request, reply) => reply({ status: 'none' }) });
    replies.next({ status: 'none' });
    expect(await next).toBe(2 ** 20);
    while (replies.pending.length > 0) replies.next({ status: 'none' });
    await Promise.all(first);
  });

  test('[HOST18] callees end although their callers hold every instance', async () => {
    const stage = openStage({ instanceWaitMs: 60_000, memoryLimit: { heapsMbMax: 32 } });
    const replies = new PendingReplies();
    const first = Array.from({ length: 3 }, () => stage.run(heavy, { answer: replies.answer }));
    await expect.poll(() => replies.pending.length).toBe(3);
    const waiting = stage.run(heavy, { id: 'waiting' });
    const callees = Array.from({ length: 3 }, () => stage.result(heavy, { callers: 1 }));
    expect(await Promise.all(callees)).toEqual([2 ** 20, 2 ** 20, 2 ** 20]);
    expect(stage.outcomes.has('waiting')).toBe(false);
    while (replies.pending.length > 0) replies.next({ status: 'none' });
    await Promise.all([...first, waiting]);
  });

  test('[HOST4] calls that exhaust a shared heap can be retried, each in its own isolate', async () => {
    const stage = openStage();
    const replies = new PendingReplies();
    const takes = defineFunction(
      'export default async (mb, cloud) => { const a = Array.from({ length: mb }, () => new Array(131072).fill(1.5)); await cloud.get("k"); return a.length }',
      { memoryMb: 32 },
    );
    const hold = (mb: string, calls: number) =>
      Array.from({ length: calls }, () =>
        stage.run(takes, { arguments: [mb], answer: replies.answer }),
      );
    // Five instances, which are opened in one isolate as long as that is nearly empty.
    const first = hold('0', 5);
    await expect.poll(() => replies.pending.length).toBe(5);
    while (replies.pending.length > 0) replies.next({ status: 'none' });
    await Promise.all(first);
    const small = hold('5', 4);
    await expect.poll(() => replies.pending.length).toBe(4);
    const large = { arguments: ['28'], answer: replies.answer };
    const again = { status: 'failed', failure: { type: 'unavailable' } };
    const outcome = await stage.run(takes, large);
    expect(outcome).toMatchObject(again);
    for (const lost of await Promise.all(small)) expect(lost).toMatchObject(again);
    replies.pending.length = 0;
    const alone = [stage.result(takes, large), stage.result(takes, large)];
    await expect.poll(() => replies.pending.length).toBe(2);
    while (replies.pending.length > 0) replies.next({ status: 'none' });
    expect(await Promise.all(alone)).toEqual([28, 28]);
    expect(await stage.failure(takes, { arguments: ['64'] })).toMatchObject({
      type: 'memory-limit',
    });
  });
});

test('[POOL4] a call is cut off when it computes for longer than its time slice, not when it waits', async () => {
  const stage = new HostStage(createIsolateHost());
  onTestFinished(() => void vi.useRealTimers());
  const outcomeOf = (source: string, sliceMs: number): Promise<string> =>
    new Promise((resolve) => {
      const definition = defineFunction(source);
      const call = { id: source, definition, arguments: [], sliceMs };
      stage.host.start(call, {
        request: (_request, reply) =>
          void setImmediate(() => {
            vi.advanceTimersByTime(2 * sliceMs);
            reply({ status: 'none' });
          }),
        log: () => undefined,
        finished: ({ status }) => resolve(status),
      });
    });
  expect(await outcomeOf('export default () => { for (;;); }', 50)).toBe('cut-off');
  vi.useFakeTimers({ toFake: ['performance'] });
  expect(await outcomeOf('export default async (cloud) => { await cloud.recv() }', 20_000)).toBe(
    'returned',
  );
  stage.host.close();
});

test('[POOL4] the watchdog gives a call with a time slice as long as its function may take', async () => {
  const budgetsMs: number[] = [];
  const watch = {
    enter: (_call: string, budgetMs: number) => void budgetsMs.push(budgetMs),
    leave: () => undefined,
  };
  const host = createIsolateHost({ watch });
  const definition = defineFunction('export default () => { for (;;); }');
  const status = await new Promise((resolve) => {
    host.start(
      { id: 'loop', definition, arguments: [], sliceMs: 50 },
      {
        request: () => undefined,
        log: () => undefined,
        finished: (outcome) => resolve(outcome.status),
      },
    );
  });
  expect(status).toBe('cut-off');
  expect(Math.min(...budgetsMs)).toBeGreaterThan(1_000);
  host.close();
});

test.each([
  ['at the top level', 'for (;;); export default () => 1;'],
  ['that yields', "export default async (cloud) => { for (;;) await cloud.get('k'); }"],
])('[SPACE5] in a limited space, a loop %s is cut off too', async (_name, source) => {
  const host = createIsolateHost();
  const definition = { ...defineFunction(source), space: 'a' };
  const status = await new Promise((resolve) => {
    host.start(
      { id: 'loop', definition, arguments: [], sliceMs: 50 },
      {
        request: (_request, reply) => reply({ status: 'values', values: ['1'] }),
        log: () => undefined,
        finished: (outcome) => resolve(outcome.status),
      },
    );
  });
  expect(status).toBe('cut-off');
  host.close();
});

test('[SPACE5] short calls are cut off once they have used up their shared CPU budget', () => {
  const host = createIsolateHost();
  const source = 'export default () => { for (let n = 0; n < 2e5; n++) Math.random(); }';
  const definition = { ...defineFunction(source), space: 'a' };
  const cpuBudget = { leftMs: 30 };
  const statuses: string[] = [];
  while (statuses.length < 200 && !statuses.includes('cut-off')) {
    host.start(
      { id: 'short', definition, arguments: [], sliceMs: 30_000, cpuBudget },
      {
        request: () => undefined,
        log: () => undefined,
        finished: ({ status }) => void statuses.push(status),
      },
    );
  }
  expect([...new Set(statuses)]).toEqual(['returned', 'cut-off']);
  host.close();
});

describe('calls that share an entry', () => {
  afterEach(() => void vi.restoreAllMocks());

  /**
   * Calls the function with 0, 1 and 2, and returns what the host has said. The clock stands until the last
   * call begins, so that no entry ends by its age.
   */
  async function runThree(source: string, more: Partial<FunctionCall> = {}, timeoutMs = 60_000) {
    const said: string[] = [];
    const watch = { enter: (id: string) => void said.push(`${id} begins`), leave: () => undefined };
    const host = createIsolateHost({ watch });
    const definition = defineFunction(source, { timeoutMs });
    const { promise, resolve } = Promise.withResolvers<Outcome>();
    const clock = vi.spyOn(performance, 'now').mockReturnValue(performance.now());
    let at = 0;
    const next: FunctionCall['next'] = (value) => {
      if (at === 2) return undefined;
      said.push(`${at} gives ${value}`);
      at += 1;
      if (at === 2) clock.mockRestore();
      return { id: `${at}`, arguments: [`${at}`, undefined] };
    };
    host.start(
      { id: '0', definition, arguments: ['0', undefined], next, ...more },
      {
        request: ({ type }) => void said.push(`${at} asks ${type}`),
        log: (_level, text) => void said.push(`${at} logs ${text}`),
        finished: resolve,
      },
    );
    const outcome = await promise;
    host.close();
    // The first entry loads the module.
    return { said: said.slice(1), outcome };
  }

  const endingWith = (last: string): string =>
    `export default (n, text = 'n') => { if (n === 2) { ${last} } return text + n }`;
  const UNTIL_LAST = ['0 begins', '0 gives "n0"', '1 begins', '1 gives "n1"', '2 begins'];

  test.each([
    ['return', { status: 'returned', value: undefined }, {}],
    ['throw new Error("no")', { failure: { error: { message: 'no', line: 1 } } }, {}],
    ['return { then: (done) => done(7) }', { status: 'returned', value: '7' }, {}],
    ['for (;;);', { status: 'cut-off' }, { sliceMs: 500 }],
    ['for (;;);', { failure: { type: 'timeout' } }, { leftMs: 500 }],
    [
      'for (const all = []; ; ) all.push(new Array(1000).fill(n))',
      { failure: { type: 'memory-limit' } },
      {},
    ],
  ])('[ENT1] the third of them ends alone, and once: %s', async (last, outcome, more) => {
    expect(await runThree(endingWith(last), more)).toMatchObject({ said: UNTIL_LAST, outcome });
  });

  test('[ENT1] each has its own log lines and its own console', async () => {
    const { said } = await runThree('export default (n, _) => console.count()');
    expect(said.filter((line) => line.includes('logs'))).toEqual(
      [0, 1, 2].map((n) => `${n} logs default: 1`),
    );
  });

  test('[ENT1] the unhandled rejection of one fails no other, and then each runs alone', async () => {
    const host = createIsolateHost();
    const source = `let kept
      export default (n) => { if (n === 0) kept = Promise.reject(new Error('of 0')) }`;
    const definition = defineFunction(source, { timeoutMs: 60_000 });
    vi.spyOn(performance, 'now').mockReturnValue(performance.now());
    const runTwo = (): Promise<Outcome> => {
      const { promise, resolve } = Promise.withResolvers<Outcome>();
      const rest = [{ id: '1', arguments: ['1'] }];
      host.start(
        { id: '0', definition, arguments: ['0'], next: () => rest.pop() },
        { request: () => undefined, log: () => undefined, finished: resolve },
      );
      return promise;
    };
    expect(await runTwo()).toMatchObject({ failure: { type: 'unavailable' } });
    expect(await runTwo()).toMatchObject({ failure: { error: { message: 'of 0' } } });
    host.close();
  });

  test.each(['return', 'throw new Error("no")', 'return { then: (done) => done(7) }'])(
    '[ENT1] a line that the first leaves behind does not go to the last: %s',
    async (last) => {
      const { said, outcome } = await runThree(`export default (n, _) => {
        if (n === 0) globalThis['Pro' + 'mise'].resolve().then(() => console.log('of 0'))
        if (n === 2) { ${last} }
      }`);
      expect(said.filter((line) => line.includes('logs'))).toEqual([]);
      expect(outcome).toMatchObject({ failure: { type: 'unavailable' } });
    },
  );

  test('[ENT1] one that shares its entry with no other keeps the lines that it leaves behind', async () => {
    const source = 'export default (n, _) => void Promise.resolve().then(() => console.log(n))';
    expect(await runThree(source, { next: () => undefined })).toMatchObject({
      said: ['0 begins', '0 logs 0'],
      outcome: { status: 'returned' },
    });
  });

  test('[ENT1] one that has made a request hands nothing over', async () => {
    const { said } = await runThree('export default (n, _) => void setTimeout(() => {}, 5)');
    expect(said).toEqual(['0 begins', '0 asks sleep']);
  });

  test.each([
    ['(x) => x + 1', true],
    ['(x) => console.log(new URL(x), crypto.randomUUID())', true],
    ['(x, cloud) => x', false],
    ['async (x) => x', false],
    ['(x) => void Promise.reject(x)', false],
    ['(x) => void fetch(x)', false],
    ['(x) => void queueMicrotask(() => x)', false],
    ['(x) => crypto.subtle.digest("SHA-1", x)', false],
    ['function* (x) { yield x }', false],
    ['(x) => eval(x)', false],
    ['(x) => new Function(x)()', false],
  ])('[ENT1] %s returns synchronously: %s', (code, isAtOnce) => {
    const host = createIsolateHost();
    expect(host.returnsAtOnce?.(defineFunction(`export default ${code}`))).toBe(isAtOnce);
    host.close();
  });
});
