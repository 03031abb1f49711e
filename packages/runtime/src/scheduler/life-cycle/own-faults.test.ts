// An accepted invocation whose node fails again and again with what looks like a fault of the platform.
import { MAIN_SPACE } from '@stormglass/core';
import { expect, test } from 'vitest';
import { unansweredMail } from '../../protocol/values/failure.ts';
import { startScheduler } from '../../testkit/scheduler-stage.ts';

const NO_INSTANCE = { type: 'overloaded', detail: 'All instances stayed busy.', function: 'f' };
const NO_STORAGE = { type: 'unavailable', detail: 'Storage did not answer.' };
const FULL_INBOX = unansweredMail('receiver');
const NO_LABEL = { type: 'no-placement', detail: 'g needs gpu.' };

/** Sends the invocation as the server does after each fault. Returns the last failure and its round. */
function failAgain(failure, { hasNeighbour = false, hasOutage = false } = {}) {
  const options = { hadOutageSince: () => hasOutage };
  const { scheduler, stage, invoke, cancel, started } = startScheduler(1, 1, options);
  invoke(MAIN_SPACE, 'neighbour', '', 600_000);
  if (!hasNeighbour) cancel('neighbour');
  stage.take('invoked');
  for (let round = 1; ; round += 1) {
    scheduler.receive({
      ...{ type: 'scheduler.invoke', request: round, from: 'client', invocation: 'i' },
      ...{ target: { dag: 'd' }, arguments: new Map(), trace: false, isAccepted: true },
      earlier: round === 1 ? undefined : { attempts: round - 1, cause: 'A fault.' },
    });
    started();
    stage.advance(1_500);
    const failed = { invocation: 'i', attempt: round, node: 'a', failure, participants: [] };
    scheduler.receive({ type: 'scheduler.failed', ...failed });
    const [answer] = stage.take('invoked');
    if (round === 15 || answer.failure.type !== failure.type) return { round, ...answer.failure };
  }
}

test.each([
  ['a full inbox', FULL_INBOX, {}],
  ['a full inbox beside another run', FULL_INBOX, { hasNeighbour: true }],
  ['instances that it holds itself', NO_INSTANCE, {}],
  ['a callee whose label its worker lacks', NO_LABEL, {}],
])(
  '[SCHED31] an accepted invocation fails permanently after ten times %s',
  (_, failure, around) => {
    expect(failAgain(failure, around)).toMatchObject({
      round: 10,
      type: 'function-failed',
      detail: expect.stringContaining(failure.detail),
    });
  },
);

test.each([
  ['an outage', FULL_INBOX, { hasOutage: true }],
  ['storage', NO_STORAGE, {}],
  ['instances that another run may hold', NO_INSTANCE, { hasNeighbour: true }],
])('[SCHED31] an accepted invocation is never blamed for %s', (_, failure, around) => {
  expect(failAgain(failure, around)).toMatchObject({ round: 15, type: failure.type });
});
