// A synchronous run whose time runs out during several waits for storage, none of which is long by itself.
import { MAIN_SPACE } from '@stormglass/core';
import { expect, test } from 'vitest';
import { startScheduler } from '../../testkit/scheduler-stage.ts';

const OF_ATTEMPT = { invocation: 'i', attempt: 1 };

function startRun() {
  const { scheduler, stage, invoke, started } = startScheduler(1, 1);
  invoke(MAIN_SPACE, 'i', '', 10_000);
  started();
  return { scheduler, stage };
}

test('[QUEUE4] a call that has waited for most of its time fails the run as unavailable', () => {
  const { scheduler, stage } = startRun();
  const times = { spanUs: 1_000_000, stalledUs: 900_000, ownStalledUs: 900_000, cutShortUs: 0 };
  scheduler.receive({
    type: 'scheduler.timed-out',
    request: 1,
    from: 'w',
    ...OF_ATTEMPT,
    ...times,
  });
  expect(stage.take('executor.timeout-stands')).toEqual([]);
  expect(stage.take('invoked')).toMatchObject([
    { failure: { type: 'unavailable', timedOutAfterMs: 1_000 } },
  ]);
});

test.each([
  [9_000_000, 'unavailable'],
  [4_000_000, 'timeout'],
])(
  '[QUEUE4] a run that has waited %i µs in total at its deadline is %s',
  (totalStalledUs, type) => {
    const { scheduler, stage } = startRun();
    for (let step = 0; step < 100; step += 1) {
      stage.advance(100);
      scheduler.receive({
        ...{ type: 'scheduler.progress', ...OF_ATTEMPT, executor: 'w1/e1' },
        ...{ isBusy: true, finished: 0, stalledUs: 300_000, totalStalledUs },
      });
    }
    expect(stage.take('invoked')).toMatchObject([{ failure: { type } }]);
  },
);

test("[QUEUE4] a call's timeout stands if only other calls have waited for storage", () => {
  const { scheduler, stage } = startRun();
  const times = { spanUs: 1_000_000, stalledUs: 900_000, ownStalledUs: 0, cutShortUs: 0 };
  scheduler.receive({
    type: 'scheduler.timed-out',
    request: 1,
    from: 'w',
    ...OF_ATTEMPT,
    ...times,
  });
  expect(stage.take('executor.timeout-stands')).toHaveLength(1);
  expect(stage.take('invoked')).toEqual([]);
});
