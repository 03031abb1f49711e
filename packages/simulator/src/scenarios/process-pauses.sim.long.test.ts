// Processes are paused for longer than a run may take (docs/internals/scheduling.md#process-pauses).
import { type DagNode, valueOf } from '@stormglass/core';
import { describe, expect, test } from 'vitest';
import { runSimulation } from '../run/run-simulation.ts';
import type { PlannedFault } from '../schedule/planned-fault.ts';
import { FAULT_FREE_SCENARIO, CONTROL_MACHINE, type Scenario } from '../schedule/scenario.ts';
import { get, merge, type Script, type ScriptRun, work } from '../world/script.ts';

const STORAGE = ['s1', 's2'];
const SERVER = [CONTROL_MACHINE, ...STORAGE];
const WORKERS = ['w1', 'w2'];

/** Whose timeout is the shortest, and whether a failure has a handler. */
type Limit = 'call' | 'run' | 'handled call' | 'handled sub-DAG';
const LIMITS: readonly Limit[] = ['call', 'run', 'handled call', 'handled sub-DAG'];
const LIMIT_MS = 3_000;

interface Case {
  readonly limit: Limit;
  readonly f: Script;
  /** Who is paused, from when, and for how long. */
  readonly pauses: readonly (readonly [readonly string[], number, number])[];
  readonly isAccepted?: boolean;
  readonly hasKey?: boolean;
  readonly world?: Partial<Scenario>;
}

/** Works, reads a key that no cache has, and counts. */
const counting = (workMs: number): Script =>
  function* (): ScriptRun {
    yield* work(workMs);
    yield* get('cold');
    yield* work(100);
    yield* merge('n', { kind: 'counter', add: 1 });
    return 'counted';
  };

function* handler(): ScriptRun {
  yield* work(1);
  return 'handled';
}

async function run({ limit, f, pauses, isAccepted = true, hasKey = false, world }: Case) {
  const callee = limit === 'handled sub-DAG' ? { dag: 'inner' } : { function: 'f' };
  const first: DagNode = { id: 'f', ...callee, ...(limit !== 'run' && { timeoutMs: LIMIT_MS }) };
  const flow = limit.startsWith('handled')
    ? {
        nodes: [first, { id: 'handler', function: 'handler' }],
        edges: [{ from: 'f', to: 'handler', parameter: 'x', when: 'error' } as const],
      }
    : { nodes: [first], edges: [] };
  const faults = pauses.flatMap(([machines, atMs, durationMs]) =>
    machines.map((machine): PlannedFault => ({
      id: `${machine} ${atMs}`,
      kind: 'pause',
      machine,
      atMs,
      durationMs,
    })),
  );
  const scenario: Scenario = {
    ...FAULT_FREE_SCENARIO,
    functions: Object.entries({ f, handler }).map(([name, script]) => ({
      name,
      parameters: ['x'],
      script,
    })),
    dags: [
      { name: 'inner', nodes: [{ id: 'f', function: 'f' }], edges: [] },
      { name: 'flow', ...flow },
    ],
    faults,
    ...world,
  };
  const ended = { outcome: '', attempts: 0, count: 0, isHandled: false };
  await runSimulation('1', scenario, {
    recordsRest: false,
    onEvent: (event) => {
      ended.isHandled ||= event.kind === 'function.started' && event.node === 'handler';
    },
    steer: async ({ cluster: { client } }) => {
      const { failure, attempts } = await client.invoke({
        invocation: 'run',
        target: { dag: 'flow' },
        arguments: new Map(),
        consistency: 'causal',
        trace: true,
        ...(isAccepted && { isAccepted }),
        ...(hasKey && { identity: { key: 'once', digests: new Map() } }),
        ...(limit === 'run' && { timeoutMs: LIMIT_MS }),
      });
      const counter = await client.get('n');
      const outcome = failure?.type ?? (ended.isHandled ? 'timeout' : 'succeeded');
      Object.assign(ended, {
        outcome,
        attempts,
        count: Number((counter && valueOf(counter)) ?? 0),
      });
    },
  });
  return ended;
}

const ONCE = { outcome: 'succeeded', count: 1 };

describe.each(LIMITS)('with the timeout of the %s', (limit) => {
  test.each([true, false])(
    '[STILL1] a run continues after all have been paused; accepted: %s',
    async (isAccepted) => {
      const pauses = [[[...SERVER, ...WORKERS], 1_200, 12_000]] as const;
      expect(await run({ limit, f: counting(2_800), pauses, isAccepted })).toMatchObject({
        ...ONCE,
        attempts: 1,
      });
    },
  );

  test('[STILL2] it takes effect once after the server alone has been paused', async () => {
    expect(
      await run({ limit, f: counting(2_000), pauses: [[SERVER, 1_200, 12_000]] }),
    ).toMatchObject(ONCE);
  });

  test.each([
    [1_200, 900],
    [1_200, 5_000],
    [2_700, 700],
    [2_700, 5_000],
  ])('[STILL3] and after its workers have, from %i ms for %i ms', async (atMs, durationMs) => {
    expect(
      await run({ limit, f: counting(2_800), pauses: [[WORKERS, atMs, durationMs]] }),
    ).toMatchObject(ONCE);
  });

  test('[STILL2] it takes effect once after storage has taken a third of its time', async () => {
    expect(
      await run({ limit, f: counting(1_900), pauses: [[STORAGE, 1_200, 2_500]] }),
    ).toMatchObject(ONCE);
  });

  // While the server alone is paused, the host enforces the run's deadline, and only a real one does.
  test.each([[[...SERVER, ...WORKERS]], [WORKERS], ...(limit === 'run' ? [] : [[SERVER]])])(
    '[STILL4] a function that needs more than its time fails although %j have been paused',
    async (machines) => {
      const ended = await run({ limit, f: counting(3_300), pauses: [[machines, 1_200, 5_000]] });
      expect(ended).toMatchObject({ outcome: 'timeout', count: 0 });
    },
  );
});

test.each(['call', 'run'] as const)(
  '[STILL2] a synchronous %s that storage holds up for a third of its time times out, key or not',
  async (limit) => {
    const heldUp = {
      limit,
      f: counting(1_600),
      pauses: [[STORAGE, 1_200, 2_500]],
      isAccepted: false,
    } as const;
    for (const hasKey of [true, false])
      expect(await run({ ...heldUp, hasKey })).toMatchObject({
        outcome: 'timeout',
        attempts: 1,
        count: 0,
      });
  },
);

test('[STILL4] an endless function fails after five excused timeouts, if storage is slow in each', async () => {
  let key = 0;
  function* endless(): ScriptRun {
    for (;;) {
      key += 1;
      yield* get(`cold ${key}`);
      yield* work(200);
    }
  }
  const world = { diskUs: { min: 200_000, max: 200_000 } };
  const ended = await run({ limit: 'call', f: endless, pauses: [], world });
  expect(ended).toMatchObject({ outcome: 'timeout', attempts: 6 });
});
