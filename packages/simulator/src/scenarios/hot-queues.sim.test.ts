// Many clients update one key on a slow disk, so their runs queue for its lock.
import { heldAt, THIS_RUN, timelineOf } from '@stormglass/contract';
import type { ConsistencyLevel } from '@stormglass/core';
import { expect, test } from 'vitest';
import type { SimulationOptions } from '../run/run-simulation.ts';
import { calling, type Play, playTransactions, times } from '../testkit/transactions.ts';
import {
  callId,
  commit,
  fetchUrl,
  flush,
  get,
  put,
  send,
  stream,
  update,
  work,
} from '../world/script.ts';

const [CLIENTS, ROUNDS] = [10, 4];
const SLOW_DISK = { diskUs: { min: 10_000, max: 10_000 } };
const increment = (key = 'n') => update(key, (count = 0) => Number(count) + 1);

const crowd = (name: string, level: ConsistencyLevel, argumentsOf = (_round: number) => ['n']) =>
  times(CLIENTS, (client) =>
    times(ROUNDS, (round) => calling(name, `c${client}-${round}`, level, argumentsOf(round))),
  );

async function play(world: Play, options?: SimulationOptions) {
  const played = await playTransactions({ ...SLOW_DISK, sharesMachine: true, ...world }, options);
  const early = played.events.filter((event) => event.kind === 'cache.read' && event.commitsAfter);
  const saves = new Set(played.answers.map(({ atUs }) => Math.floor(atUs / 10_000))).size;
  return { ...played, early, saves };
}

test.each([
  ['lww', undefined],
  ['causal', undefined],
  ['serializable', undefined],
  ['causal', { count: 2, leaseMs: 4_000, faults: [] }],
] as const)(
  '[VAL15] [VAL17] at %s a read names its unsaved writer (%j)',
  async (level, machines) => {
    const played = await play({ clients: crowd('count', level), machines });
    const counts = new Map(played.answers.map(({ invocation, result }) => [invocation, result]));
    expect([played.failures, played.valueOf('n')]).toEqual([[], CLIENTS * ROUNDS]);
    expect(played.early.length).toBeGreaterThan(CLIENTS);
    for (const { invocation, commitsAfter } of played.early)
      expect(commitsAfter.map((writer) => counts.get(writer) + 1)).toEqual([
        counts.get(invocation),
      ]);
    expect(played.refusals.length).toBeLessThan(machines === undefined ? 2 * CLIENTS : 3 * CLIENTS);
    if (machines === undefined) expect(played.saves).toBeLessThan((CLIENTS * ROUNDS) / 3);
  },
);

test('[VAL15] at multi-key-causal each run waits for the save before it', async () => {
  const played = await play({ clients: crowd('count', 'multi-key-causal') });
  expect([played.early, played.valueOf('n')]).toEqual([[], CLIENTS * ROUNDS]);
});

test('[VAL15] at the step of an early read, only the run has its version', async () => {
  const { events, early } = await play({ clients: crowd('count', 'lww') });
  const { invocation, version } = early.at(-1);
  const own = events.filter((event) => event.invocation === invocation);
  const timeline = timelineOf({
    invocation,
    events: own.map((event, seq) => ({ ...event, seq, atUs: seq })),
  });
  const { step } = timeline.moments.find(({ record }) => record.kind === 'cache.read');
  const holders = [...heldAt(timeline, 'n', step)].filter(([place]) => !place.startsWith('s'));
  expect(holders).toMatchObject([[THIS_RUN, { version }]]);
});

const reads = {
  get: () => get('n'),
  update: () => increment(),
  *'get beside an update'() {
    return Number(yield* get('n')) + Number(yield* increment('other'));
  },
  *'update beside a get'() {
    return Number(yield* increment()) + Number((yield* get('other')) ?? 0);
  },
};

/** Each way to leave, and the message by which it does. */
const exits = {
  answer: ['invoked', () => work(0)],
  failure: [
    'invoked',
    function* (value) {
      yield* work(0);
      throw new Error(`At ${value}`);
    },
  ],
  'safe request': ['outbound', (value) => fetchUrl(0, 'GET', `https://example.com/${value}`)],
  'unsafe request': ['outbound', (value) => fetchUrl(0, 'POST', `https://example.com/${value}`)],
  chunk: ['outbound', (value) => stream([value], 0)],
  message: [
    'executor.effect-allowed',
    function* (value) {
      yield* send(yield* callId(), value);
    },
  ],
  flush: [
    'storage.commit',
    function* (value) {
      yield* put('seen', value);
      yield* flush();
    },
  ],
  commit: [
    'executor.flushed',
    function* (value) {
      yield* put('seen', value);
      yield* commit();
    },
  ],
};

/** A call that has updated a key cannot flush. */
const CROSSED = Object.keys(exits).flatMap((exit) =>
  (exit === 'flush' ? ['get'] : Object.keys(reads)).map((read) => [exit, read]),
);

test.each(CROSSED)(
  '[VAL16] the %s waits until the value of its %s is durable',
  async (exit, read) => {
    const [type, leave] = exits[exit];
    function* mixed(_key, kind) {
      return yield* kind === 'exit' ? leave(yield* reads[read]()) : increment();
    }
    const clients = crowd('mixed', 'lww').slice(0, 6);
    clients[5][2] = {
      ...calling('mixed', 'exit', 'lww', ['n', 'exit']),
      ...(exit === 'chunk' && { streams: true }),
    };
    const [saved, left] = [new Set(), []];
    let writer;
    await play(
      { clients, scripts: { mixed } },
      {
        onEvent: (event) => {
          if (event.kind === 'storage.merged') saved.add(event.invocation);
          if (event.kind === 'cache.read' && event.invocation === 'exit')
            writer ??= event.commitsAfter?.[0];
        },
        onDelivery: (_, message) => {
          if (message.type === type && (message.invocation ?? 'exit') === 'exit')
            left.push(saved.has(writer));
        },
      },
    );
    expect(writer).toBeDefined();
    expect(left[0]).toBe(true);
  },
);

test('[VAL15] a run that has sent a request keeps its lock until its commit is durable', async () => {
  function* sender() {
    yield* fetchUrl(0, 'POST', `https://example.com/${String(yield* increment())}`);
  }
  const clients = crowd('count', 'lww');
  clients[5][2] = calling('request', 'sender', 'lww');
  const { early, failures } = await play({
    clients,
    scripts: { request: sender },
  });
  expect([failures, early.length > CLIENTS]).toEqual([[], true]);
  expect(early.flatMap(({ commitsAfter }) => commitsAfter)).not.toContain('sender');
});

test.each(['lww', 'causal'] as const)(
  '[VAL16] at %s a run finds the item that the counter names',
  async (level) => {
    function* append() {
      const count = Number(yield* increment());
      yield* put(`item:${count}`, true);
      return count === 1 || (yield* get(`item:${count - 1}`));
    }
    const { resultsOf, early } = await play({
      clients: crowd('append', level),
      scripts: { append },
    });
    expect(early).not.toEqual([]);
    expect(resultsOf('c')).toEqual(times(CLIENTS * ROUNDS, () => true));
  },
);

test('[VAL17] two hot keys of one function are told apart by its arguments', async () => {
  const clients = times(2 * CLIENTS, (client) =>
    times(ROUNDS, (round) => calling('count', `c${client}-${round}`, 'lww', [`n${client % 2}`])),
  );
  const played = await play({ clients });
  const last = played.answers.filter(({ invocation }) => invocation.endsWith(`-${ROUNDS - 1}`));
  expect([played.valueOf('n0'), played.valueOf('n1')]).toEqual([
    CLIENTS * ROUNDS,
    CLIENTS * ROUNDS,
  ]);
  expect(last.filter(({ attempts }) => attempts > 1)).toEqual([]);
});

test('[VAL17] a run that needs another key leaves a queue that stands still', async () => {
  // No argument names the other key, so the prediction for its run is wrong.
  function* slowCount(_key, kind) {
    yield* increment(kind === 'other' ? 'm' : 'n');
    if (kind === 'holder') yield* work(4_000);
  }
  const clients = crowd('slowCount', 'lww');
  clients[0][2] = calling('slowCount', 'holder', 'lww', ['n', 'holder']);
  clients[9][2] = calling('slowCount', 'other', 'lww', ['n', 'other']);
  const { answers, failures } = await play({ clients, scripts: { slowCount } });
  const [holder, other] = ['holder', 'other'].map((name) =>
    answers.find(({ invocation }) => invocation === name),
  );
  expect(failures).toEqual([]);
  expect(holder.atUs - other.atUs).toBeGreaterThan(2_500_000);
  expect(other.attempts).toBe(1);
});

test.each([
  ['only works', false, 2_000],
  ['sends a request', true, 500],
])('[VAL17] a long run that %s gives up the locks that it does not need', async (_, posts, ms) => {
  function* mixed(_key, kind) {
    if (kind !== 'long') return yield* increment();
    if (posts) yield* fetchUrl(0, 'POST', 'https://example.com/');
    return yield* work(4_000);
  }
  const clients = crowd('mixed', 'lww');
  clients[0] = [...clients[0].slice(0, 2), calling('mixed', 'long', 'lww', ['n', 'long'])];
  const { answers, failures } = await play({ clients, scripts: { mixed } });
  expect([failures, answers.at(-1).invocation]).toEqual([[], 'long']);
  expect(answers.at(-2).atUs - answers[0].atUs).toBeLessThan(1_000 * ms);
});

test('[VAL17] calls that come faster than the key takes them are refused as overloaded', async () => {
  function* slowCount() {
    yield* increment();
    yield* work(100);
  }
  const clients = times(150, (client) => [
    { do: 'wait', durationMs: client < CLIENTS ? 0 : 200 + 20 * client },
    calling('slowCount', `c${client}`, 'lww'),
  ]);
  const played = await play({ clients, scripts: { slowCount } });
  expect(new Set(played.failures)).toEqual(new Set(['overloaded']));
  expect(played.valueOf('n')).toBe(150 - played.failures.length);
});
