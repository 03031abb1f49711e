// The controller's disk holds up the requests of an accepted run
// (docs/internals/scheduling.md#process-pauses).
import { expect, test } from 'vitest';
import { runSchedule } from '../run/run-schedule.ts';
import { exitDagOf } from '../schedule/exit-step.ts';
import { FAULT_FREE_SCENARIO, CONTROL_MACHINE } from '../schedule/scenario.ts';
import { exitFunctions } from '../workload/exit-runs.ts';

/** The run asks the carrier, books a parcel and works. Each save that begins in `span` is slow. */
async function play({ commits = false, workMs = 6_000, span = [0, 0], saveMs = 0 }) {
  const run = { kind: 'parcel', commits, throwsOnce: false, workMs, afterMs: 0 };
  const step = {
    do: 'exits',
    name: 'x',
    level: 'serializable',
    credits: 1,
    hasRetry: false,
    runs: [run],
  };
  const [atMs = 0, durationMs] = span;
  const extraUs = { min: saveMs * 1_000, max: saveMs * 1_000 };
  const scenario = {
    ...FAULT_FREE_SCENARIO,
    hasServices: true,
    functions: exitFunctions,
    dags: [exitDagOf(step)],
    // The faults heal when the clients are done.
    clients: [[{ do: 'wait', durationMs: 200 }, step, { do: 'wait', durationMs }]],
    faults: [
      { id: 'slow', kind: 'slow-disk', machine: CONTROL_MACHINE, atMs, durationMs, extraUs },
    ],
  };
  const { simulation, violations } = await runSchedule(
    { seed: '1', scenario },
    { isStrict: false },
  );
  const { history } = simulation;
  const { status, output = '' } = history.findLast(({ kind }) => kind === 'looked-up');
  return {
    outcome: /"type":"([^"]+)"/u.exec(output)?.[1] ?? status,
    parcels: history.filter(({ kind }) => kind === 'parcel').length,
    alarms: violations.map(({ kind }) => kind),
  };
}

const SLOW = { span: [0, 20_000], saveMs: 2_500 };

test('[STILL5] an accepted run begins again if the saves of its requests have taken its time', async () => {
  expect(await play(SLOW)).toEqual({ outcome: 'succeeded', parcels: 1, alarms: [] });
});

test('[STILL5] a save that has not ended at the timeout counts too', async () => {
  const stuck = { ...SLOW, workMs: 20, saveMs: 11_000, span: [0, 15_000] };
  expect(await play(stuck)).toMatchObject({ outcome: 'succeeded', parcels: 1 });
});

test('[STILL5] a run that has committed is broken by slow saves, and has not timed out', async () => {
  expect(await play({ ...SLOW, commits: true })).toEqual({
    outcome: 'stream-broken',
    parcels: 1,
    alarms: [],
  });
});

test('[STILL5] a run that has used its time itself times out', async () => {
  const late = { ...SLOW, commits: true, workMs: 11_000, saveMs: 200 };
  expect(await play(late)).toMatchObject({ outcome: 'timeout' });
});
