// What the scheduler sends to, and collects from, a DAG of parallel nodes.
import { emptySession, registerOf, type Session } from '@stormglass/core';
import { expect, test } from 'vitest';
import { RESULTS_LENGTH_MAX } from '../limits.ts';
import type { MessageOf } from '../protocol/role-message.ts';
import { startScheduler } from '../testkit/scheduler-stage.ts';

const IDENTITY = { key: 'once', digests: new Map() };

/** Invokes the DAG of the sinks `a` and `b`. */
function invoked(request: Partial<MessageOf<'scheduler.invoke'>> = {}) {
  const { scheduler, stage, invoke, cancel } = startScheduler(3);
  invoke('main', 'registering');
  cancel('registering');
  stage.sent.length = 0;
  scheduler.receive({
    type: 'scheduler.invoke',
    request: 2,
    from: 'client',
    space: 'main',
    invocation: 'i',
    target: { dag: 'd' },
    arguments: new Map(),
    trace: false,
    ...request,
  });
  const sink = (node: string, session: Session, value?: string): void =>
    scheduler.receive({
      type: 'scheduler.sink',
      invocation: 'i',
      attempt: 1,
      node,
      session,
      value,
    });
  return { scheduler, stage, sink, cancel };
}

const write = registerOf({
  writer: 'w',
  timestamp: 1,
  context: new Map(),
  dependencies: new Map(),
  value: '1',
});

test('[SCHED11] results over the limit fail the invocation, and only the failure is saved', () => {
  const session = { ...emptySession('i', 1, 'lww'), writes: new Map([['k', write]]) };
  const half = '1'.repeat(RESULTS_LENGTH_MAX / 2);
  const commitFor = (last: string) => {
    const { stage, sink } = invoked({ identity: IDENTITY });
    sink('a', session, half);
    sink('b', session, last);
    const [{ writes, idempotentResult } = expect.unreachable()] = stage.take('storage.commit');
    const { failure, results } = idempotentResult!.answer;
    return [writes.length, failure?.type, results.get('a')?.length];
  };
  expect(commitFor(half)).toEqual([1, undefined, half.length]);
  expect(commitFor(`${half}1`)).toEqual([0, 'value-too-large', undefined]);
});
