// X7: mail between running functions. If two workers cannot reach each other, a storage node relays
// mail and receipts. An inbox key would not do: it cannot report that the recipient is gone.
// Undeliverable mail is refused as `unavailable`.
import { callAddress } from '@stormglass/core';
import { expect, test } from 'vitest';
import { RECEIPT_TIMEOUT_MS } from '@stormglass/runtime';
import type { SimHistory } from '../history/history.ts';
import { runSimulation } from '../run/run-simulation.ts';
import { FAULT_FREE_SCENARIO, type ClientStep, type Scenario } from '../schedule/scenario.ts';
import { placedOn, settleHomes, stayHome, stayHomeDag } from '../workload/home-keys.ts';
import { receive, RefusedRequest, send, work } from '../world/script.ts';

const MAILS = 20;

const listenerOn = (executor: string, invocation: string): string =>
  callAddress({ executor, invocation, attempt: 1, node: 'listen' });

const invoke = (invocation: string, dag: string, worker: string, to?: string): ClientStep => {
  const [[node, home] = [dag, new Map()]] = [...placedOn({ [dag]: worker })];
  const mail =
    to === undefined
      ? []
      : ([
          ['to', { value: to }],
          ['name', { value: invocation }],
        ] as const);
  return {
    do: 'invoke',
    invocation,
    dag,
    arguments: new Map([[node, new Map([...home, ...mail])]]),
    level: 'lww',
  };
};

/** Listeners on w1 collect mail until a second passes without any; speakers on w2 send. */
const talking = (clients: Scenario['clients']): Scenario => ({
  ...FAULT_FREE_SCENARIO,
  functions: [
    stayHome,
    {
      name: 'listen',
      parameters: ['home'],
      *script() {
        const received: unknown[] = [];
        for (;;) {
          const message = yield* receive(1_000);
          if (message === undefined) return received;
          received.push(message);
        }
      },
    },
    {
      name: 'speak',
      parameters: ['home', 'to', 'name'],
      *script(_home, to, name) {
        try {
          for (let mail = 1; mail <= MAILS; mail += 1) yield* send(String(to), [name, mail]);
        } catch (thrown) {
          if (thrown instanceof RefusedRequest) return thrown.code;
          throw thrown;
        }
        yield* work(1);
        return 'all delivered';
      },
    },
  ],
  dags: [
    stayHomeDag,
    { name: 'listen', nodes: [{ id: 'listen', function: 'listen' }], edges: [] },
    { name: 'speak', nodes: [{ id: 'speak', function: 'speak' }], edges: [] },
  ],
  clients,
});

const resultsOf = async (scenario: Scenario, seed: string): Promise<ReadonlyMap<string, unknown>> =>
  resultsIn((await runSimulation(seed, scenario)).history);

const resultsIn = (history: SimHistory): ReadonlyMap<string, unknown> =>
  new Map(
    history.flatMap((entry) => {
      if (entry.kind !== 'answer') return [];
      const [, result] = entry.results[0] ?? [];
      return [[entry.invocation, result === undefined ? entry.failure : JSON.parse(result)]];
    }),
  );

const seeds = ['1', '2', '3', '4', '5'];
const untilListening: ClientStep = { do: 'await-event', kind: 'function.started', node: 'listen' };
const inOrder = Array.from({ length: MAILS }, (_, index) => index + 1);
const bothWays = (from: string, to: string): readonly ClientStep[] => [
  { do: 'cut', from, to },
  { do: 'cut', from: to, to: from },
];
const speak = (name: string, listener: string): ClientStep =>
  invoke(name, 'speak', 'w2', listenerOn('w1/e1', listener));

/** The mail that the listener received from one speaker, in order. */
function receivedFrom(results: ReadonlyMap<string, unknown>, speaker: string): readonly unknown[] {
  const received = results.get('listener');
  if (!Array.isArray(received)) return [received];
  return received.flatMap(([name, mail]: readonly unknown[]) => (name === speaker ? [mail] : []));
}

const twoSpeakers = talking([
  [...settleHomes, invoke('listener', 'listen', 'w1')],
  [untilListening, speak('one', 'listener')],
  [untilListening, speak('two', 'listener')],
]);

test('X7 mail to a running function arrives once, in order of each sender', async () => {
  for (const seed of seeds) {
    const results = await resultsOf(twoSpeakers, seed);
    for (const speaker of ['one', 'two']) {
      expect(results.get(speaker)).toBe('all delivered');
      expect(receivedFrom(results, speaker)).toEqual(inOrder);
    }
  }
});

test('X7 mail arrives once and in order despite duplication, delay and loss', async () => {
  const flapping: Scenario = {
    ...twoSpeakers,
    network: {
      ...FAULT_FREE_SCENARIO.network,
      slowShare: 0.2,
      slowUs: { min: 100_000, max: 600_000 },
      duplicateShare: 0.5,
      reorderShare: 0.5,
    },
    faults: [
      {
        id: 'flapping',
        kind: 'partition',
        manner: 'lose',
        from: ['w1'],
        to: ['w2'],
        isOneWay: false,
        atMs: 0,
        durationMs: 30_000,
        flapMs: 70,
      },
    ],
  };
  for (const seed of seeds) {
    const { history, faults } = await runSimulation(seed, flapping);
    const results = resultsIn(history);
    expect(faults.get('lost message')).toBeGreaterThan(5);
    for (const speaker of ['one', 'two']) {
      expect(results.get(speaker)).toBe('all delivered');
      expect(receivedFrom(results, speaker)).toEqual(inOrder);
    }
  }
});

test('X7 mail for a call that is over is refused, and does not reach the next on its executor', async () => {
  const scenario = talking([
    [...settleHomes, invoke('first', 'listen', 'w1'), invoke('second', 'listen', 'w1')],
    [untilListening, untilListening, speak('late', 'first')],
  ]);
  for (const seed of seeds) {
    const results = await resultsOf(scenario, seed);
    expect(results.get('late')).toBe('receiver-gone');
    expect(results.get('first')).toEqual([]);
    expect(results.get('second')).toEqual([]);
  }
});

test('X7 mail arrives through storage where the workers do not reach each other', async () => {
  const scenario = talking([
    [...settleHomes, invoke('listener', 'listen', 'w1')],
    [
      untilListening,
      ...bothWays('w1', 'w2'),
      speak('speaker', 'listener'),
      // Storage also relays the receipt that says the listener is gone.
      { do: 'wait', durationMs: 1_500 },
      speak('late', 'listener'),
    ],
  ]);
  for (const seed of seeds) {
    const { history } = await runSimulation(seed, scenario);
    const results = resultsIn(history);
    const answeredMs = (invocation: string): number =>
      history.find((entry) => entry.kind === 'answer' && entry.invocation === invocation)!.atUs /
      1000;
    expect(results.get('speaker')).toBe('all delivered');
    expect(receivedFrom(results, 'speaker')).toEqual(inOrder);
    expect(results.get('late')).toBe('receiver-gone');
    // The refusal came from a receipt, not from a timeout.
    const lateMs = answeredMs('late') - answeredMs('speaker') - 1_500;
    expect(lateMs).toBeLessThan(RECEIPT_TIMEOUT_MS / 2);
  }
});

test('X7 mail for a call that nobody reaches is refused', async () => {
  const scenario = talking([
    [...settleHomes, invoke('listener', 'listen', 'w1')],
    [
      untilListening,
      ...['w2', 's1', 's2'].map((from): ClientStep => ({ do: 'cut', from, to: 'w1' })),
      speak('speaker', 'listener'),
      ...['w2', 's1', 's2'].map((from): ClientStep => ({ do: 'heal', from, to: 'w1' })),
    ],
  ]);
  for (const seed of seeds) {
    const results = await resultsOf(scenario, seed);
    expect(results.get('speaker')).toBe('unavailable');
    expect(results.get('listener')).toEqual([]);
  }
});
