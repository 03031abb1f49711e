// A request is sent as a synchronous call, and then for a 202 with the same key. The call times out.
import { expect, test } from 'vitest';
import { runSchedule } from '../run/run-schedule.ts';
import { FAULT_FREE_SCENARIO } from '../schedule/scenario.ts';
import { leaveEffect } from '../workload/leave-effect.ts';
import { pay } from '../world/payments.ts';

// The function needs 8 of its 10 seconds, and storage holds it up for more than the rest.
const PAUSE = {
  id: 'pause',
  kind: 'pause',
  host: 'h2',
  hasWorkers: false,
  atMs: 7_500,
  durationMs: 3_000,
};
const SLOW_DISK = {
  kind: 'slow-disk',
  atMs: 100,
  durationMs: 9_000,
  extraUs: { min: 1.2e6, max: 1.2e6 },
};
const SLOW_DISKS = ['s1', 's2'].map((machine) =>
  Object.assign({ id: machine, machine }, SLOW_DISK),
);
const SERVER = { hasServices: true, faults: SLOW_DISKS };
const onMachines = (fault) => ({
  storages: ['s1', 's2', 's3', 's4', 's5', 's6'],
  machines: { count: 3, leaseMs: 4_000, hasServices: true, faults: [fault] },
});

/** @param before each such step sends the next call to another machine */
async function play(world, { step = {}, before = 0, script = leaveEffect.script } = {}) {
  const twins = { do: 'accept', level: 'causal', hasKey: true, twinBeforeMs: 0 };
  const client = [
    ...Array.from({ length: before }, (_, at) => ({ ...twins, name: `before${at}`, workMs: 1 })),
    { do: 'wait', durationMs: 200, isFromStart: true },
    { ...twins, name: 'x', workMs: 8_000, twinBeforeMs: 100, ...step },
  ];
  const functions = [{ ...leaveEffect, script }];
  const scenario = { ...FAULT_FREE_SCENARIO, functions, clients: [client], ...world };
  const { simulation, violations } = await runSchedule(
    { seed: '1', scenario },
    { isStrict: false },
  );
  const own = simulation.history.filter(({ name }) => name === 'x');
  return {
    violations,
    history: simulation.history,
    twin: own.find(({ what }) => what === 'twin').outcome,
    accepts: own.filter(({ what }) => what === 'accept'),
    end: own.findLast(({ kind }) => kind === 'looked-up'),
  };
}

const CONTINUES = { violations: [], twin: 'timeout', end: { status: 'succeeded' } };

test.each([
  ['a single server', SERVER, 0],
  ["the controller's machine", onMachines(PAUSE), 0],
  ['another machine', onMachines(PAUSE), 2],
])(
  '[SVC1] the 202 succeeds although storage has timed out its call on %s',
  async (_, world, before) => {
    expect(await play(world, { before })).toMatchObject(CONTINUES);
  },
);

test.each([10_600, 30_000])(
  '[SVC1] a repeat for a 202 after %i ms gets the run, not the timeout',
  async (againAfterMs) => {
    const { accepts, ...played } = await play(SERVER, { step: { againAfterMs } });
    expect(played).toMatchObject(CONTINUES);
    expect(accepts.map(({ run, isAccepted }) => [run, isAccepted])).toEqual([
      [played.end.run, true],
      [played.end.run, againAfterMs < 20_000 || undefined],
    ]);
  },
);

test.each([1, 2])(
  '[SVC1] the 202 succeeds if the server dies at sync %i after the timeout',
  async (count) => {
    const when = { atMs: 9_500, aim: { moment: 'synced', count, afterUs: 0 } };
    const crash = { id: 'crash', kind: 'crash', machine: 'server', when, restartAfterMs: 0 };
    const played = await play(
      { ...SERVER, faults: [...SLOW_DISKS, crash] },
      { step: { againAfterMs: 15_000 } },
    );
    expect(played).toMatchObject({ violations: [], end: { status: 'succeeded' } });
    expect(played.history.some(({ kind }) => kind === 'crash')).toBe(true);
  },
);

test('[SVC1] the run has the responses that its call has received before the 202', async () => {
  function* script(...values) {
    yield* pay('x');
    return yield* leaveEffect.script(...values);
  }
  const { history, twin, end } = await play(SERVER, { script, step: { twinBeforeMs: 1_500 } });
  expect([twin, end.status]).toEqual(['timeout', 'succeeded']);
  expect(history.filter(({ kind }) => kind === 'payment')).toHaveLength(1);
});

test('a function that is too slow by itself times out in the accepted run too, once', async () => {
  const { history, twin, end } = await play({ hasServices: true }, { step: { workMs: 11_000 } });
  expect([twin, end.status, JSON.parse(end.output).type]).toEqual(['timeout', 'failed', 'timeout']);
  expect(history.filter(({ kind }) => kind === 'service-call')).toHaveLength(2);
});

test('[SVC1] a call whose time runs out in an outage does not time out', async () => {
  const outage = {
    id: 'engine',
    kind: 'engine',
    host: 'h1',
    share: 1,
    lateMs: 0,
    manner: 'outage',
  };
  const world = onMachines({ ...outage, hitsAll: true, atMs: 4_000, durationMs: 7_000 });
  const { violations, twin, end } = await play({
    ...world,
    storages: FAULT_FREE_SCENARIO.storages,
  });
  expect([violations, end.status]).toEqual([[], 'succeeded']);
  expect(twin).not.toBe('timeout');
});
