// The server dies at any point of an invocation with an idempotency key. The retry takes effect once
// and gets the same answer.
import { type InvocationAnswer, HashRing } from '@stormglass/runtime';
import { describe, expect, test } from 'vitest';
import { checkHistory } from '../checks/check-history.ts';
import type { SimHistory } from '../history/history.ts';
import { runSimulation, type SimulationHandle } from '../run/run-simulation.ts';
import { FAULT_FREE_SCENARIO, type Scenario } from '../schedule/scenario.ts';
import { get, merge, put } from '../world/script.ts';

const ring = new HashRing(FAULT_FREE_SCENARIO.storages);
const keysOn = (storage: string): readonly string[] =>
  Array.from({ length: 100 }, (_, index) => `k${index}`).filter(
    (key) => ring.ownerOf('user', key) === storage,
  );
const [here = '', shared = '', other = ''] = keysOn('s1');
const [there = '', elsewhere = ''] = keysOn('s2');

const world: Scenario = {
  ...FAULT_FREE_SCENARIO,
  functions: [
    {
      name: 'transfer',
      parameters: [],
      *script() {
        yield* merge(here, { kind: 'counter', add: -1 });
        yield* merge(there, { kind: 'counter', add: 1 });
        return yield* get(there);
      },
    },
    {
      name: 'read',
      parameters: [],
      *script() {
        return (yield* get(there)) ?? null;
      },
    },
  ],
  dags: ['transfer', 'read'].map((name) => ({
    name,
    nodes: [{ id: 'it', function: name }],
    edges: [],
  })),
};

/** Retries with the same idempotency key until an answer arrives. */
const callUntilAnswered = async (
  { cluster }: SimulationHandle,
  dag: string,
  key: string,
  tries = { count: 0 },
): Promise<InvocationAnswer> => {
  const { client, lost } = await cluster.connect();
  tries.count += 1;
  const answer = await Promise.race([
    client.invokeOnce({
      invocation: `${dag}-${tries.count}`,
      identity: { key, digests: new Map([['path', dag]]) },
      target: { dag },
      arguments: new Map(),
      consistency: 'causal',
      trace: true,
    }),
    lost,
  ]);
  if (answer === 'lost') return callUntilAnswered({ cluster } as SimulationHandle, dag, key, tries);
  if (!answer.ok) throw new Error(answer.failure.detail);
  return answer.value;
};

const finalOf = (history: SimHistory, key: string): string | undefined =>
  history.flatMap((entry) => (entry.kind === 'final' && entry.key === key ? [entry.value] : []))[0];

/** With slow links, a dead server's messages arrive after its successor is up. */
const networks = [
  FAULT_FREE_SCENARIO.network,
  { ...FAULT_FREE_SCENARIO.network, delayUs: { min: 20, max: 20_000 } },
];

describe('[STO7] the server dies in the middle of a commit in one batch, or in two phases', () => {
  test.each([true, false])('in one batch: %s', async (sharesMachine) => {
    let interrupted = 0;
    for (const [index, network] of networks.entries()) {
      const stepMs = index === 0 ? 0.1 : 2.5;
      for (let at = 0; at < 30; at += 1) {
        const scenario: Scenario = {
          ...world,
          network,
          sharesMachine,
          crashDetectionUs: { min: 100, max: 500 },
        };
        const tries = { count: 0 };
        const steer = async (handle: SimulationHandle): Promise<void> => {
          const call = callUntilAnswered(handle, 'transfer', 'order 7', tries);
          await handle.wait(at * stepMs);
          handle.server.crash(1);
          const answer = await call;
          expect(answer.failure).toBeUndefined();
          expect(answer.results).toEqual(new Map([['it', '1']]));
          expect(await callUntilAnswered(handle, 'transfer', 'order 7')).toEqual(answer);
        };
        const { history } = await runSimulation(`${at}`, scenario, { steer });
        if (tries.count > 1) interrupted += 1;
        expect([finalOf(history, here), finalOf(history, there)]).toEqual(['-1', '1']);
        expect(checkHistory(history, scenario)).toEqual([]);
      }
    }
    expect(interrupted).toBeGreaterThan(20);
  });
});

test('[STO7] a read-only invocation also gets the same answer after a crash', async () => {
  const steer = async (handle: SimulationHandle): Promise<void> => {
    const before = await callUntilAnswered(handle, 'read', 'a question');
    await callUntilAnswered(handle, 'transfer', 'a change');
    handle.server.crash(1);
    expect(await callUntilAnswered(handle, 'read', 'a question')).toEqual(before);
    const now = await callUntilAnswered(handle, 'read', 'another question');
    expect(now.results).toEqual(new Map([['it', '1']]));
  };
  for (const seed of ['1', '2', '3'])
    await runSimulation(seed, { ...world, sharesMachine: true }, { steer });
});

describe('[STO8] two invocations make a key at the same moment, of two kinds', () => {
  const race: Scenario = {
    ...world,
    functions: [
      {
        name: 'counts',
        parameters: [],
        *script() {
          yield* merge(shared, { kind: 'counter', add: 1 });
          yield* put(there, 'counted');
          // Matches the duration of the other function, which fetches one more key.
          yield* get(here);
        },
      },
      {
        name: 'puts',
        parameters: [],
        *script() {
          yield* put(shared, 'a text');
          yield* put(elsewhere, 'put');
          yield* put(other, 'put');
        },
      },
    ],
    dags: ['counts', 'puts'].map((name) => ({
      name,
      nodes: [{ id: 'it', function: name }],
      edges: [],
    })),
    clients: ['counts', 'puts'].map((dag) => [
      { do: 'invoke', invocation: dag, dag, level: 'causal' },
    ]),
  };

  test('one takes effect as a whole, the other not at all', async () => {
    const winners = new Set<string>();
    for (let seed = 1; seed <= 60; seed += 1) {
      const { history } = await runSimulation(String(seed), race);
      const answers = history.flatMap((entry) => (entry.kind === 'answer' ? [entry] : []));
      const failed = answers.filter(({ failure }) => failure !== undefined);
      expect(failed).toMatchObject([{ failure: 'lattice-mismatch' }]);
      const loser = failed[0]?.invocation;
      winners.add(loser === 'counts' ? 'puts' : 'counts');
      const finals = [shared, there, elsewhere, other].map((key) => finalOf(history, key));
      expect(finals).toEqual(
        loser === 'puts'
          ? ['1', '"counted"', undefined, undefined]
          : ['"a text"', undefined, '"put"', '"put"'],
      );
      expect(checkHistory(history, race)).toEqual([]);
    }
    expect([...winners].toSorted()).toEqual(['counts', 'puts']);
  });
});
