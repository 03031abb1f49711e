import { EMPTY_CLOCK, NO_DEPENDENCIES, registerOf, startSession } from '@stormglass/core';
import type { MessageOf } from '../../protocol/role-message.ts';
import { SCHEDULER } from '../../protocol/address.ts';
import { describe, expect, test } from 'vitest';
import { INVOCATION_TIMEOUT_MS_DEFAULT, OVERTIME_MS, SLICE_MS } from '../../limits.ts';
import { RoleStage } from '../../testkit/role-stage.ts';
import { startScheduler } from '../../testkit/scheduler-stage.ts';
import { Scheduler } from '../scheduler.ts';

type Computing = MessageOf<'scheduler.busy'>['computing'];

test('[POOL7] a worker is ended only if the same call outlives its attempt by a second', () => {
  const stage = new RoleStage();
  const ended: string[] = [];
  const scheduler = new Scheduler({
    ports: stage.ports,
    ring: { nodes: ['s1'], ownerOf: () => 's1' },
    incarnation: 1,
    onOvertime: (worker, call) => ended.push(`${worker} ${call.function} of ${call.invocation}`),
  });
  expect(scheduler.address).toBe(SCHEDULER);
  const say = (computing: Computing): void =>
    scheduler.receive({ type: 'scheduler.busy', worker: 'w1', computing });
  const loop = (invocation: string): Computing => ({
    ...{ invocation, attempt: 1, node: 'loop', function: 'loop' },
    forMs: 5_000,
  });
  scheduler.receive({
    type: 'scheduler.worker',
    worker: 'w1',
    executors: ['w1/e1'],
    status: 'joined',
  });
  // Both calls belong to attempts that have ended.
  say(loop('cancelled'));
  stage.advance(OVERTIME_MS / 2);
  say(undefined);
  say(loop('other'));
  stage.advance(OVERTIME_MS / 2);
  say(loop('other'));
  expect(ended).toEqual([]);
  stage.advance(OVERTIME_MS / 2);
  say(loop('other'));
  expect(ended).toEqual(['w1 loop of other']);
  scheduler.close();
});

/** The first attempt of `moved` is replaced, and then computes on w1 for two seconds. */
function computeAfterMove(before: (scene: ReturnType<typeof startScheduler>) => void) {
  const scene = startScheduler(3);
  scene.invoke('main', 'moved');
  scene.cutOff('moved');
  before(scene);
  const computing = { invocation: 'moved', attempt: 1, node: 'b', function: 'f', forMs: 500 };
  for (let report = 0; report < 3; report += 1) {
    scene.scheduler.receive({ type: 'scheduler.busy', worker: 'w1', computing });
    scene.stage.advance(OVERTIME_MS);
  }
  return new Set(scene.ended);
}

test('[POOL7] an attempt that has moved may finish, unless it is cancelled or no worker is free', () => {
  expect(computeAfterMove(() => {})).toEqual(new Set());
  expect(computeAfterMove(({ cancel }) => cancel('moved'))).toEqual(new Set(['w1']));
  const alone = computeAfterMove(({ scheduler }) => {
    for (const worker of ['w2', 'w3'])
      scheduler.receive({ type: 'scheduler.worker', worker, executors: [], status: 'lost' });
  });
  expect(alone).toEqual(new Set(['w1']));
});

test('[POOL4] after a slow call that only waits, its function is no longer assumed to compute', () => {
  const { scheduler, stage, invoke, invokeAgain } = startScheduler(2);
  const succeedSlowly = (invocation: string) => {
    stage.advance(500);
    const session = startSession({ invocation, attempt: 1, level: 'lww' });
    for (const node of ['a', 'b'])
      scheduler.receive({ type: 'scheduler.sink', invocation, attempt: 1, node, session });
  };
  invoke('main', 'computes');
  const computing = { invocation: 'computes', attempt: 1, node: 'a', function: 'f', forMs: 500 };
  scheduler.receive({ type: 'scheduler.busy', worker: 'w1', computing });
  succeedSlowly('computes');
  const slicesOf = (...ids: string[]) =>
    ids.flatMap((id) => invokeAgain('main', id)).map(({ sliceMs }) => sliceMs);
  expect(slicesOf('sleeps', 'second')).toEqual([undefined, undefined]);
  succeedSlowly('sleeps');
  expect(slicesOf('a', 'b', 'c')).toContain(SLICE_MS);
});

test('an attempt that had to wait for a worker still says why it was restarted', () => {
  const { stage, invoke, cutOff, join } = startScheduler(1);
  invoke('main', 'long');
  expect(cutOff('long')).toEqual([]);
  join('w2');
  expect(stage.emitted.findLast(({ kind }) => kind === 'invocation.started')).toMatchObject({
    attempt: 2,
    cause: 'secret is long',
    heardFrom: ['a'],
  });
});

test('[LEAVE5] a run that streams gets no time slice, so it does not move at its first chunk', () => {
  const { scheduler, invoke, invokeAgain, cancel, started } = startScheduler(2);
  invoke('main', 'neighbour');
  expect(invokeAgain('main', 'whole')).toMatchObject([{ sliceMs: SLICE_MS }]);
  cancel('whole');
  const request = { request: 2, from: 'client', target: { dag: 'd' }, arguments: new Map() };
  scheduler.receive({ type: 'scheduler.invoke', ...request, invocation: 'live', stream: 'live' });
  expect(started()).toMatchObject([{ invocation: 'live', sliceMs: undefined }]);
});

type Scene = ReturnType<typeof startScheduler>;

/** Each asks for an effect, and returns whether the scheduler let it happen. */
const effects = {
  flush({ scheduler, stage }: Scene, invocation: string, attempt: number): boolean {
    const write = { writer: 'w1', timestamp: 1, value: '1' };
    const capsule = registerOf({ ...write, context: EMPTY_CLOCK, dependencies: NO_DEPENDENCIES });
    const session = {
      ...startSession({ invocation, attempt, level: 'lww' }),
      writes: new Map([['k', capsule]]),
    };
    const call = { invocation, attempt, node: 'a' };
    scheduler.receive({ type: 'scheduler.flush', ...call, from: 'executor', flush: 1, session });
    return stage.take('storage.commit').length > 0;
  },
  send({ scheduler, stage }: Scene, invocation: string, attempt: number): boolean {
    const call = { invocation, attempt, node: 'a' };
    scheduler.receive({ type: 'scheduler.effect', ...call, from: 'executor', request: 1 });
    return stage.take('executor.effect-allowed').length > 0;
  },
};

describe.each(['flush', 'send'] as const)('before a %s', (kind) => {
  const effect = effects[kind];

  test.each(['main', 'a'])(
    '[POOL10] a time-sliced attempt in %s moves, and later calls need not',
    (space) => {
      const scene = startScheduler(2);
      scene.invoke('main', 'neighbour');
      expect(scene.invoke(space, 'first')[0]?.sliceMs).toBeGreaterThan(0);
      scene.join('w3');
      expect(effect(scene, 'first', 1)).toBe(false);
      expect(scene.started()).toMatchObject([{ invocation: 'first', sliceMs: undefined }]);
      expect(effect(scene, 'first', 1)).toBe(false);
      expect(effect(scene, 'first', 2)).toBe(true);
      scene.cancel('first');
      expect(scene.invokeAgain(space, 'second')).toMatchObject([{ sliceMs: undefined }]);
      expect(effect(scene, 'second', 1)).toBe(true);
    },
  );

  test('[POOL10] an attempt moves if a time-sliced call may share its isolate', () => {
    const scene = startScheduler(2);
    expect(scene.invoke('main', 'unsliced')).toMatchObject([{ sliceMs: undefined }]);
    expect(scene.invokeAgain('main', 'sliced')).toMatchObject([{ sliceMs: SLICE_MS }]);
    scene.stage.sent.length = 0;
    expect(effect(scene, 'unsliced', 1)).toBe(false);
    // The old calls are cancelled before a new call can join their isolate.
    const types = scene.stage.sent.map(({ message }) => message.type);
    expect(types.lastIndexOf('executor.cancel')).toBeLessThan(types.indexOf('executor.start'));
    expect(scene.started().map(({ sliceMs }) => sliceMs)).toEqual([undefined, undefined]);
  });

  test('[POOL10] an attempt moves if the cancel of a time-sliced call beside it may still be on its way', () => {
    const scene = startScheduler(2);
    scene.invoke('main', 'unsliced');
    expect(scene.invokeAgain('main', 'sliced')).toMatchObject([{ sliceMs: SLICE_MS }]);
    scene.cancel('sliced');
    // If the worker cut off the cancelled call now, that would end the other call too.
    expect(effect(scene, 'unsliced', 1)).toBe(false);
    expect(effect(scene, 'unsliced', 2)).toBe(true);
  });

  test('[POOL10] an attempt that began behind that cancel stays', () => {
    const scene = startScheduler(2);
    scene.invoke('main', 'first');
    expect(scene.invokeAgain('main', 'sliced')).toMatchObject([{ sliceMs: SLICE_MS }]);
    for (const id of ['sliced', 'first']) scene.cancel(id);
    expect(scene.invokeAgain('main', 'later')).toMatchObject([{ sliceMs: undefined }]);
    expect(effect(scene, 'later', 1)).toBe(true);
  });

  test.each([
    ['main', undefined],
    ['a', SLICE_MS],
  ])(
    '[POOL10] in %s, another function of the DAG then gets the time slice %s',
    (space, sliceMs) => {
      const scene = startScheduler(2);
      scene.invoke(space, 'defines f');
      scene.cancel('defines f');
      const registry = scene.scheduler.registryOf(space);
      registry.putFunction({ ...registry.function('f')!, name: 'other' });
      const define = (...functions: string[]) => {
        const nodes = functions.map((name, at) => ({ id: 'ab'[at]!, function: name }));
        registry.putDag({ name: 'd', version: registry.nextDagVersion('d'), nodes, edges: [] });
      };
      define('f', 'other');
      scene.invokeAgain(space, 'both');
      expect(effect(scene, 'both', 1) || effect(scene, 'both', 2)).toBe(true);
      // A limited space runs one invocation at a time, so no cut-off can hit the invocation that had the
      // effect.
      if (space !== 'main') scene.cancel('both');
      scene.started();
      define('other');
      expect(scene.invokeAgain(space, 'alone')).toMatchObject([{ sliceMs }]);
      // No attempt with an effect outlives its deadline.
      scene.stage.advance(INVOCATION_TIMEOUT_MS_DEFAULT);
      if (space === 'main') scene.invokeAgain(space, 'neighbour');
      expect(scene.invokeAgain(space, 'later')[0]?.sliceMs).toBeGreaterThan(0);
    },
  );

  test.each(['computes', 'moves much data'])(
    '[POOL3] an attempt can be moved away from a call that %s, but not afterwards',
    (load) => {
      function isMoved(hasEffect: boolean): boolean {
        const scene = startScheduler(2);
        const { scheduler, stage } = scene;
        scene.invoke('main', 'tried');
        const session = startSession({ invocation: 'tried', attempt: 1, level: 'lww' });
        for (const node of ['a', 'b'])
          scheduler.receive({
            type: 'scheduler.sink',
            invocation: 'tried',
            attempt: 1,
            node,
            session,
          });
        scene.invokeAgain('main', 'small');
        if (hasEffect) expect(effect(scene, 'small', 1)).toBe(true);
        scene.invoke('main', 'large');
        const call = { invocation: 'large', attempt: 1, node: 'a' };
        const computing = { ...call, function: 'f', forMs: 500 };
        if (load === 'computes')
          scheduler.receive({ type: 'scheduler.busy', worker: 'w1', computing });
        else scheduler.receive({ type: 'scheduler.bulk', worker: 'w1', ...call });
        return stage.take('executor.cancel').some(({ invocation }) => invocation === 'small');
      }
      expect([isMoved(false), isMoved(true)]).toEqual([true, false]);
    },
  );
});
