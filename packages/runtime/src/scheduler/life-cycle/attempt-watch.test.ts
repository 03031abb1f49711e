import { expect, test } from 'vitest';
import { startScheduler } from '../../testkit/scheduler-stage.ts';

const PROBE_MS = 30_000;
const CALL = { invocation: 'run', attempt: 1 };

/** A run whose workers answer no probes. Its timeout is long enough for ten probes. */
function silentRun({ hasResponded }) {
  const pool = startScheduler(2);
  pool.invoke('main', 'run', '', 10 * PROBE_MS + 1_000);
  const ask = { type: 'chunk', chunk: { kind: 'event', value: '1' } } as const;
  const chunk = { type: 'scheduler.outbound', request: 1, from: 'executor', node: 'a', ask };
  if (hasResponded) pool.scheduler.receive({ ...chunk, ...CALL });
  const passProbes = (count: number) => {
    for (let probe = 0; probe < count; probe += 1) pool.stage.advance(PROBE_MS);
  };
  return { ...pool, passProbes, answers: () => pool.stage.take('invoked') };
}

test('a run that can restart leaves a silent worker', () => {
  const run = silentRun({ hasResponded: false });
  run.passProbes(2);
  expect(run.started()).toHaveLength(1);
});

test('a run that cannot restart outlasts the silence of a slow worker', () => {
  const run = silentRun({ hasResponded: true });
  run.passProbes(9);
  expect(run.answers()).toEqual([]);
  expect(run.stage.take('executor.cancel')).toEqual([]);
});

test('a worker’s silence until the deadline is not reported as a timeout of the function', () => {
  const run = silentRun({ hasResponded: true });
  run.passProbes(11);
  expect(run.answers()).toMatchObject([
    { failure: { type: 'stream-broken', detail: expect.stringContaining('did not answer') } },
  ]);
});

test('the loss of its worker immediately ends a run that cannot restart', () => {
  const run = silentRun({ hasResponded: true });
  run.passProbes(3);
  for (const worker of ['w1', 'w2'])
    run.scheduler.receive({ type: 'scheduler.worker', worker, executors: [], status: 'lost' });
  expect(run.answers()).toMatchObject([{ failure: { type: 'stream-broken' } }]);
});
