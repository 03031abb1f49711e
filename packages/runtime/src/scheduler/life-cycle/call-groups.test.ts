// Which calls the scheduler groups, and that each member stays an invocation of its own.
import { emptySession, encodeSessionToken, MAIN_SPACE } from '@stormglass/core';
import { expect, test } from 'vitest';
import type { MessageOf } from '../../protocol/role-message.ts';
import { startScheduler } from '../../testkit/scheduler-stage.ts';

/** A function that is known to be short. */
function startWarm(workers = 1) {
  const started = startScheduler(workers, 2, { returnsAtOnce: () => true });
  const { scheduler, stage } = started;
  const invoke = (invocation: string, more?: Partial<MessageOf<'scheduler.invoke'>>): void =>
    scheduler.receive({
      type: 'scheduler.invoke',
      request: 1,
      from: 'client',
      invocation,
      target: { function: 'f' },
      arguments: new Map(),
      consistency: 'lww',
      trace: true,
      ...more,
    });
  const starts = (): string[] =>
    stage
      .take('executor.start')
      .map(({ session, others = [] }) => [session, ...others].map((one) => one.invocation).join());
  started.invoke(MAIN_SPACE, 'defines');
  started.cancel('defines');
  invoke('first');
  const sink = { invocation: 'first', attempt: 1, node: 'f' };
  scheduler.receive({ type: 'scheduler.sink', ...sink, session: emptySession('first', 1, 'lww') });
  stage.sent.length = 0;
  return { ...started, invoke, starts };
}

test('[ENT2] a lone call starts at once, and those beside it in one message at the end of the turn', async () => {
  const { scheduler, stage, invoke, starts, cancel } = startWarm();
  for (const invocation of ['a', 'b', 'c', 'd']) invoke(invocation);
  expect(starts()).toEqual(['a']);
  cancel('b');
  await Promise.resolve();
  expect(starts()).toEqual(['c,d']);
  const results = ['d', 'c'].map((invocation) => ({ invocation, value: `"${invocation}"` }));
  scheduler.receive({ type: 'scheduler.results', node: 'f', level: 'lww', results });
  expect(
    stage.take('invoked').map((one) => [one.invocation, one.failure?.type ?? one.results.get('f')]),
  ).toEqual([
    ['b', 'cancelled'],
    ['d', '"d"'],
    ['c', '"c"'],
  ]);
});

test.each<[string, Partial<MessageOf<'scheduler.invoke'>>]>([
  ['another level', { consistency: 'causal' }],
  ['no trace', { trace: false }],
  ['a session token', { sessionToken: encodeSessionToken(emptySession('before', 1, 'lww')) }],
  ['a key for its result', { store: 'k' }],
  ['a dry run', { isDryRun: true }],
])('[ENT2] a call with %s joins no group', async (_, more) => {
  const { invoke, starts } = startWarm();
  for (const invocation of ['a', 'b', 'other', 'c'])
    invoke(invocation, invocation === 'other' ? more : {});
  await Promise.resolve();
  expect(starts().toSorted()).toEqual(['a', 'b,c', 'other']);
});

test('[ENT2] the calls of a turn spread evenly over the workers, in one group for each', async () => {
  const { stage, invoke } = startWarm(2);
  for (const invocation of 'abcdefgh') invoke(invocation);
  await Promise.resolve();
  expect(
    stage
      .take('executor.start')
      .map(({ schedule, others = [] }) => `${1 + others.length} on ${schedule.get('f')?.worker}`),
  ).toEqual(['1 on w1', '4 on w2', '3 on w1']);
});

test('[ENT2] the members of a group that is not sent yet restart if its worker is lost', async () => {
  const { scheduler, invoke, starts, join } = startWarm();
  for (const invocation of ['a', 'slow']) invoke(invocation);
  await Promise.resolve();
  invoke('b');
  expect(starts()).toEqual(['a', 'slow']);
  // From now on one call fills a window, and so sends the open group ahead of itself.
  scheduler.receive({
    type: 'scheduler.results',
    node: 'f',
    level: 'lww',
    results: [{ invocation: 'slow', time: [0, 0, 0, 0, 80_000, 'f', 0] }],
  });
  join('w2');
  scheduler.receive({ type: 'scheduler.worker', worker: 'w1', executors: [], status: 'lost' });
  scheduler.receive({ type: 'scheduler.started', invocation: 'a', attempt: 2, executor: 'w2/e1' });
  await Promise.resolve();
  expect(starts()).toEqual(['a', 'b']);
});
