// Runs that have lost a validation take turns, and one of them makes no progress.
import type { RoleMessage } from '@stormglass/runtime';
import { expect, test } from 'vitest';
import type { SimulationOptions } from '../run/run-simulation.ts';
import { BEGIN_MS, calling, type Play, playTransactions, times } from '../testkit/transactions.ts';
import { get, put, type ScriptRun, work } from '../world/script.ts';

/** Each run counts once. Gives the milliseconds after which the clients have their answers, in order. */
async function count(
  runs: number,
  workMs: number,
  options: SimulationOptions,
  world?: Partial<Play>,
) {
  function* slowCount(): ScriptRun {
    const before = Number((yield* get('n')) ?? 0);
    yield* work(workMs);
    yield* put('n', before + 1);
    return before + 1;
  }
  const clients = times(runs, (index) => [
    { ...calling('slowCount', `c${index}`, 'serializable'), idempotencyKey: `key ${index}` },
  ]);
  const played = await playTransactions({ scripts: { slowCount }, clients, ...world }, options);
  expect([played.failures, played.valueOf('n')]).toEqual([[], runs]);
  const tookMs = played.history.flatMap((entry) =>
    entry.kind === 'waited' && entry.run !== undefined
      ? [(entry.atUs - entry.sinceUs) / 1_000]
      : [],
  );
  return { ...played, tookMs };
}

/** Loses these messages of the first attempt that holds locks. */
function losing(...types: RoleMessage['type'][]): SimulationOptions {
  let holder: string | undefined;
  return {
    steer: async ({ cluster }) =>
      cluster.network.setGate(({ message }) => {
        if (message.type !== 'executor.start' && message.type !== 'executor.probe') return false;
        const { invocation, attempt } = 'session' in message ? message.session : message;
        if (attempt === 2) holder ??= invocation;
        return attempt === 2 && invocation === holder && types.includes(message.type);
      }),
  };
}

test('[VAL13] the others continue at the first probe that finds nothing of the holder running', async () => {
  const { tookMs, refusals } = await count(5, 5, losing('executor.start'));
  expect(tookMs.map((ms) => ms < 500)).toEqual([true, true, true, true, false]);
  // Its next attempt has the locks again.
  expect(refusals).toHaveLength(4);
});

test('[VAL13] a holder whose executor is silent goes to the end of the queue', async () => {
  const { answers, refusals } = await count(5, 5, losing('executor.start', 'executor.probe'));
  expect(answers.map(({ attempts }) => attempts)).toEqual([1, 2, 2, 2, 3]);
  expect(refusals).toHaveLength(4);
});

test('[VAL6] [VAL13] a holder keeps its locks for as long as its function works', async () => {
  const { answers } = await count(3, 4_000, {});
  expect(answers.map(({ attempts }) => attempts)).toEqual([1, 2, 2]);
});

test('[VAL14] three tries of each request take one turn together', async () => {
  const machines = { count: 3, leaseMs: 4_000, faults: [], patienceMs: 20 };
  const { tookMs } = await count(4, 200, {}, { machines });
  expect(tookMs).toHaveLength(4);
  expect(Math.max(...tookMs)).toBeLessThan(5 * 200);
});

test('[VAL14] a try leaves the queue when its request has been answered elsewhere', async () => {
  let [isFirstTry, answeredMs] = [true, Infinity];
  // Each try of `twice` but the first reads `n`, so the second loses and queues behind the slow runs.
  function* twice(): ScriptRun {
    const readsKey = !isFirstTry;
    isFirstTry = false;
    if (readsKey) yield* put('n', yield* get('n'));
    yield* work(readsKey ? 2_500 : 3_000);
  }
  function* slow(): ScriptRun {
    yield* put('n', Number(yield* get('n')) + 1);
    yield* work(2_000);
  }
  const { history, failures } = await playTransactions({
    scripts: { twice, slow },
    stored: { n: 0 },
    machines: { count: 3, leaseMs: 4_000, faults: [], patienceMs: 20 },
    clients: [
      [{ ...calling('twice', 'twice', 'serializable'), idempotencyKey: 'twice' }],
      ...times(4, (index) => [calling('slow', `slow${index}`, 'serializable')]),
    ],
  });
  for (const entry of history)
    if (entry.kind === 'waited' && entry.run?.invocation === 'twice')
      answeredMs = (entry.atUs - entry.sinceUs) / 1_000;
  expect(failures).toEqual([]);
  expect(answeredMs).toBeLessThan(4_000);
});

test('a run that reaches the limit of turns names who waits, and what ended last', async () => {
  const steer: SimulationOptions['steer'] = async ({ cluster, wait }) => {
    await wait(BEGIN_MS + 4);
    cluster.network.setGate(({ message }) => message.type === 'storage.lock');
  };
  await expect(count(2, 5, { steer, turnsMax: 200 })).rejects.toThrow(
    /these wait: client \d \(invoke c\d, for \S+ s\)\. The last request \(invoke c\d\) ended/u,
  );
});
