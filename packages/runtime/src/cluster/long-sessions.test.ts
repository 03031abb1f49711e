import {
  type Capsule,
  clockOf,
  encodeSessionToken,
  type FunctionDefinition,
  type Session,
  startSession,
} from '@stormglass/core';
import { expect, test } from 'vitest';
import { BULK_AFTERMATH_MS, BULK_NEIGHBOUR_MS, KEYS_PER_TURN_MAX } from '../limits.ts';
import { memoryStore } from '../memory/memory-store.ts';
import { plainDataCodec } from '../memory/plain-data-codec.ts';
import type { Role } from '../ports/transport.ts';
import { Scheduler } from '../scheduler/scheduler.ts';
import type { CommitRecord } from '../storage/records/commit-record.ts';
import type { IdempotencyRecord } from '../storage/records/idempotency-record.ts';
import { StorageNode } from '../storage/storage-node.ts';
import { RoleStage } from '../testkit/role-stage.ts';

// Scheduling of sessions with very many keys.

const definition: FunctionDefinition = {
  name: 'f',
  version: 0,
  language: 'javascript',
  source: '',
  javascript: '',
  parameters: [],
  timeoutMs: 1_000,
  memoryMb: 8,
};

const sessionOf = (invocation: string, keys: number): Session => ({
  ...startSession({ invocation, attempt: 1, level: 'causal' }),
  causalContext: new Map(
    Array.from({ length: keys }, (_, index) => [`k${index}`, clockOf([['w', 1]])]),
  ),
});

/** A scheduler with one worker that knows the function `f`. */
async function started(): Promise<{ stage: RoleStage; scheduler: Scheduler }> {
  const stage = new RoleStage();
  const roles = new Map<string, Role>();
  const ports: RoleStage['ports'] = {
    ...stage.ports,
    transport: {
      send: (to, message) => {
        const role = roles.get(to);
        if (role === undefined) stage.ports.transport.send(to, message);
        else role.receive(message);
      },
    },
  };
  const ring = { nodes: ['s1'], ownerOf: () => 's1' };
  const storage = new StorageNode({
    ...{ id: 's1', incarnation: 1, ports, ring, store: memoryStore() },
    codec: plainDataCodec((value) => value as Capsule),
    recordCodec: plainDataCodec((value) => value as CommitRecord),
    answerCodec: plainDataCodec((value) => value as IdempotencyRecord),
    outboxCodec: plainDataCodec((value) => value as never),
    onStoreFailure: (cause) => {
      throw cause;
    },
  });
  const scheduler = new Scheduler({ ports, ring, incarnation: 1 });
  for (const role of [storage, scheduler]) roles.set(role.address, role);
  await new Promise<void>((resolve) => scheduler.start(resolve));
  const worker = { type: 'scheduler.worker', worker: 'w1', executors: ['w1/e1'] } as const;
  scheduler.receive({ ...worker, executors: ['w1/e1'], status: 'joined', isExtra: false });
  const change = { type: 'put-function', definition } as const;
  scheduler.receive({ type: 'scheduler.register', request: 1, from: 'client', change });
  while (stage.take('registered').length === 0) {
    await new Promise((resolve) => setImmediate(resolve));
  }
  return { stage, scheduler };
}

const invoke = (scheduler: Scheduler, invocation: string, keys: number): void =>
  scheduler.receive({
    type: 'scheduler.invoke',
    request: 1,
    from: 'client',
    invocation,
    target: { function: 'f' },
    arguments: new Map(),
    consistency: 'causal',
    sessionToken: encodeSessionToken(sessionOf(invocation, keys)),
    trace: false,
  });

test('[SCHED9] a very long session begins immediately, and ends in separate turns of the event loop', async () => {
  const { stage, scheduler } = await started();
  const begun = (): readonly string[] =>
    stage.take('executor.start').map(({ session }) => session.invocation);
  invoke(scheduler, 'long', KEYS_PER_TURN_MAX + 1);
  invoke(scheduler, 'cancelled', KEYS_PER_TURN_MAX + 1);
  scheduler.receive({ type: 'scheduler.cancel', invocation: 'cancelled' });
  invoke(scheduler, 'short', 1);
  expect(begun()).toEqual(['long', 'cancelled', 'short']);
  const ended = (): readonly (readonly [string, string | undefined])[] =>
    stage.take('invoked').map(({ invocation, failure }) => [invocation, failure?.type]);
  expect(ended()).toEqual([['cancelled', 'cancelled']]);
  for (const [invocation, keys] of [
    ['long', KEYS_PER_TURN_MAX + 1] as const,
    ['short', 1] as const,
  ]) {
    const session = sessionOf(invocation, keys);
    scheduler.receive({ type: 'scheduler.sink', invocation, attempt: 1, node: 'f', session });
  }
  expect(ended()).toEqual([['short', undefined]]);
  // Receiving the result takes one event-loop turn, and encoding the token takes more.
  for (const _ of ['result', 'token']) {
    stage.advance(0);
    expect(ended()).toEqual([]);
  }
  for (let turns = 0; turns < 10; turns += 1) stage.advance(0);
  expect(ended()).toEqual([['long', undefined]]);
  scheduler.close();
});

test('[POOL8] small calls avoid the worker of a bulk call until a while after it has ended', async () => {
  const { stage, scheduler } = await started();
  scheduler.receive({
    type: 'scheduler.worker',
    worker: 'w2',
    executors: ['w2/e1'],
    status: 'joined',
    isExtra: false,
  });
  const begin = (invocation: string, keys = 1) => {
    invoke(scheduler, invocation, keys);
    stage.advance(0);
    return stage.take('executor.start')[0]?.schedule.get('f')?.worker;
  };
  const end = (invocation: string) =>
    scheduler.receive({
      type: 'scheduler.sink',
      invocation,
      attempt: 1,
      node: 'f',
      session: sessionOf(invocation, 1),
    });
  // If placement considered only load, the second small call would go to w1.
  expect([begin('bulk', 2 * KEYS_PER_TURN_MAX), begin('a'), begin('b')]).toEqual([
    'w1',
    'w2',
    'w2',
  ]);
  scheduler.receive({
    type: 'scheduler.bulk',
    invocation: 'bulk',
    attempt: 1,
    node: 'f',
    worker: 'w1',
  });
  for (const invocation of ['bulk', 'a', 'b']) end(invocation);
  // The next call is expected to be a bulk call too, but turns out small.
  expect(begin('c')).toBe('w1');
  end('c');
  expect(begin('d')).toBe('w2');
  end('d');
  stage.advance(BULK_AFTERMATH_MS);
  expect(begin('e')).toBe('w1');
  scheduler.close();
});

test('[POOL8] a small call that was just placed beside a bulk call restarts elsewhere', async () => {
  const { stage, scheduler } = await started();
  const call = { attempt: 1, node: 'f' };
  invoke(scheduler, 'first', 1);
  scheduler.receive({
    type: 'scheduler.sink',
    invocation: 'first',
    ...call,
    session: sessionOf('first', 1),
  });
  invoke(scheduler, 'old', 1);
  stage.advance(BULK_NEIGHBOUR_MS);
  invoke(scheduler, 'bulk', 1);
  invoke(scheduler, 'young', 1);
  scheduler.receive({
    type: 'scheduler.worker',
    worker: 'w2',
    executors: ['w2/e1'],
    status: 'joined',
    isExtra: false,
  });
  stage.take('executor.start');
  scheduler.receive({ type: 'scheduler.bulk', invocation: 'bulk', ...call, worker: 'w1' });
  const moved = stage
    .take('executor.start')
    .map(({ session, schedule }) => [session.invocation, schedule.get('f')?.worker]);
  expect(moved).toEqual([['young', 'w2']]);
  scheduler.close();
});

test('[SCHED10] probes that are answered right after a very long session restart nothing', async () => {
  const { stage, scheduler } = await started();
  const call = { invocation: 'long', attempt: 1 };
  invoke(scheduler, 'long', 1);
  for (let probe = 0; probe < 3; probe += 1) {
    scheduler.receive({ type: 'scheduler.busy', worker: 'w1' });
    stage.advance(1_000);
  }
  const session = sessionOf('long', KEYS_PER_TURN_MAX + 1);
  scheduler.receive({ type: 'scheduler.sink', ...call, node: 'f', session });
  const idle = { executor: 'w1/e1', isBusy: false, finished: 0 };
  for (const _ of stage.take('executor.probe')) {
    scheduler.receive({ type: 'scheduler.progress', ...call, ...idle });
  }
  for (let turns = 0; turns < 20; turns += 1) stage.advance(0);
  expect(stage.take('invoked')).toMatchObject([{ attempts: 1, failure: undefined }]);
  scheduler.close();
});
