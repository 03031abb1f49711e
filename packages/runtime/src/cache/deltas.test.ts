// The deltas that a cache creates and receives.
import { type Capsule, clockOf, NO_DEPENDENCIES, type Session, valueOf } from '@stormglass/core';
import { expect, test } from 'vitest';
import { REGISTRATION_PACE, WRITERS_TOGETHER_MAX } from '../limits.ts';
import { CacheStage } from '../testkit/cache-stage.ts';

/** The set after another writer's merges 1 to `to`, or the delta from merge `from` to merge `to`. */
const numbers = (to: number, from = 0): Capsule => ({
  ...{ kind: 'set', epoch: 0, clock: clockOf([['other', to]]), dependencies: NO_DEPENDENCIES },
  ...(from > 0 && { base: clockOf([['other', from]]) }),
  elements: new Set(Array.from({ length: to - from }, (_, index) => `${from + index + 1}`)),
});

const counted = (up: number): Capsule => ({
  ...{ kind: 'counter', epoch: 0, dependencies: NO_DEPENDENCIES },
  clock: clockOf([['w1.7', up]]),
  shares: new Map([['w1.7', { up, down: 0 }]]),
});

function holding(found: Capsule, stage = new CacheStage({ registration: 1 })): CacheStage {
  stage.get(stage.session('lww', 'first'), 'k');
  stage.store('k', found);
  stage.values();
  return stage;
}

const cached = (stage: CacheStage) => valueOf(stage.cache.peek('k') as Capsule);

const add = (stage: CacheStage, session: Session, element: string): Capsule =>
  stage
    .write(session, 'k', { type: 'merge', operand: { kind: 'set', elements: [element] } })
    .writes.get('k')!;

test('[CACHE41] a merge carries only its own members', () => {
  const stage = new CacheStage();
  holding(numbers(2), stage);
  stage.finish('i1', [['k', add(stage, stage.session('lww', 'i1'), '7')]]);
  const second = add(stage, stage.session('lww', 'i2'), '8');
  expect(second).toMatchObject({ elements: new Set(['8']), base: clockOf([['w1.7', 7_000_001]]) });
});

test('[CACHE42] a push is joined if its base is cached, even twice, and after a lost push the key is fetched once', () => {
  const stage = holding(numbers(1));
  for (const push of [numbers(2, 1), numbers(2, 1), numbers(4, 3), numbers(5, 4)])
    stage.push('k', push);
  expect(cached(stage)).toBe('[1,2]');
  expect(stage.store('k', numbers(5))).toBe(1);
  stage.push('k', numbers(3, 2));
  stage.push('k', numbers(6, 5));
  expect([cached(stage), stage.take('storage.get')]).toEqual(['[1,2,3,4,5,6]', []]);
});

test('[CACHE42] a writer id whose commit could not be joined is not used until a fetch has brought that commit', () => {
  const stage = holding(numbers(1));
  const own = add(stage, stage.session('lww', 'i1'), '7');
  const withOthers = {
    ...numbers(3, 2),
    clock: new Map([
      ['other', 3],
      ['w1.7', 7_000_001],
    ]),
  };
  stage.finish('i1', [['k', { ...withOthers, elements: new Set(['3', '7']) } as Capsule]]);
  expect([valueOf(own), cached(stage), stage.take('storage.get').length]).toEqual([
    '[7]',
    '[1]',
    1,
  ]);
  expect(add(stage, stage.session('lww', 'i2'), '8')).toMatchObject({
    clock: clockOf([['w1.7-2', 7_000_002]]),
  });
});

test('[CACHE42] a renewal confirms no key whose delta lacks its base', () => {
  const stage = holding(numbers(1));
  stage.advance(REGISTRATION_PACE.leaseMs);
  stage.advance(REGISTRATION_PACE.intervalMs);
  stage.registered({ newer: [['k', numbers(2, 2)]] });
  stage.get(stage.session('causal'), 'k');
  expect(stage.values()).toEqual([]);
  stage.store('k', numbers(2));
  expect(stage.values()).toEqual(['[1,2]']);
});

test('[CACHE41] a merge does not build on a late push that has brought an evicted key back', () => {
  const stage = holding(numbers(1));
  stage.cache.evict('k');
  stage.get(stage.session('lww', 'i1'), 'k');
  stage.push('k', numbers(1));
  stage.sendWrite(stage.session('lww', 'i2'), 'k', {
    type: 'merge',
    operand: { kind: 'set', elements: ['7'] },
  });
  expect(stage.take('cache.write-result')).toEqual([]);
  stage.store('k', numbers(2));
  expect(stage.take('cache.write-result')).toHaveLength(1);
});

test('[CACHE41] a renewal does not let a merge build on a push that lacks what a replica has', () => {
  const stage = holding(counted(10));
  stage.cache.evict('k');
  // The reply to this fetch waits for the replica that has the tenth merge.
  stage.get(stage.session('lww', 'i1'), 'k');
  stage.push('k', counted(9));
  stage.advance(REGISTRATION_PACE.intervalMs);
  stage.registered();
  const merge = { type: 'merge', operand: { kind: 'counter', add: 1 } } as const;
  const session = stage.write(stage.session('lww', 'i2'), 'k', merge, 'n', counted(10));
  expect(valueOf(session.writes.get('k')!)).toBe('11');
});

test('[CACHE41] a causal put does not build on a push that lacks a replica’s writes, since its writer’s last put may still be at a replica', () => {
  const stage = new CacheStage({ registration: 1 });
  const put = { type: 'put', value: '1' } as const;
  const pushed = new CacheStage();
  const older = pushed.write(pushed.session('lww', 'i0'), 'k', put).writes.get('k')!;
  stage.get(stage.session('causal', 'i1'), 'k');
  stage.push('k', older);
  stage.sendWrite(stage.session('causal', 'i2'), 'k', put);
  expect(stage.take('cache.write-result')).toEqual([]);
  stage.store('k', older);
  expect(stage.take('cache.write-result')).toHaveLength(1);
});

test('[CACHE41] a merge does not build on an incomplete push of a key that was evicted while the merge waited', () => {
  const stage = new CacheStage({ registration: 1 });
  const merge = { type: 'merge', operand: { kind: 'counter', add: 1 } } as const;
  // Send one more call than the key's queue admits in addition to the first writer.
  for (let call = 0; call <= WRITERS_TOGETHER_MAX + 1; call += 1)
    stage.sendWrite(stage.session('causal', `i${call}`), 'k', merge);
  stage.store('k', counted(9));
  const tenth = stage.take('cache.write-result')[0]!.session.writes.get('k')!;
  stage.finish('i0', [['k', tenth]]);
  stage.cache.evict('k');
  stage.get(stage.session('lww', 'reader'), 'k');
  stage.push('k', counted(9));
  stage.finish('i1');
  stage.store('k', tenth);
  expect(valueOf(stage.take('cache.write-result')[0]!.session.writes.get('k')!)).toBe('11');
});
