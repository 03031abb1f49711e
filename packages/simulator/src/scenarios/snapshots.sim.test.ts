// T24 and T25: snapshots and atomic commits, as far as causal-cut and the commit record promise them.
// There is no transactional level, and readers never finish a commit themselves.
import { expect, test } from 'vitest';
import { ordersAcrossKeys } from '@stormglass/core';
import { playAtEveryLevel } from './play-schedule.ts';

const writers = { levels: { u0: 'causal', u1: 'causal' } } as const;

test('T24 backward: no older k that fits, so the run starts again with the new l', async () => {
  await playAtEveryLevel(
    `u0@C3 put l=old
     d.f@C1 get l
     u1@C3 get l
     u1@C3 put l=new
     u1@C3 put k=v
     warm C2:l,k
     d.g@C2 get k
     d.g@C2 get k`,
    writers,
    (outcome, level) => {
      const isCut = level === 'causal-cut';
      expect(outcome.saw('d', 'l'), level).toEqual([isCut ? 'new' : 'old']);
      expect(outcome.saw('d', 'k'), level).toEqual(['v', 'v']);
      expect(outcome.attempts('d'), level).toBe(isCut ? 2 : 1);
      expect(outcome.violations()).toEqual([]);
    },
  );
});

test('T24 backward: the older k of the snapshot fits, without another attempt', async () => {
  await playAtEveryLevel(
    `u0@C3 put l=old
     u0@C3 put k=k0
     warm C1:l,k
     d.f@C1 get l
     u1@C3 get l
     u1@C3 get k
     u1@C3 put l=new
     u1@C3 put k=v
     warm C2:l,k
     d.g@C2 get k
     d.g@C2 get k`,
    writers,
    (outcome, level) => {
      const isCut = level === 'causal-cut';
      expect(outcome.saw('d', 'l'), level).toEqual(['old']);
      expect(outcome.saw('d', 'k'), level).toEqual(isCut ? ['k0', 'k0'] : ['v', 'v']);
      expect(outcome.attempts('d'), level).toBe(1);
      expect(outcome.violations()).toEqual([]);
    },
  );
});

/** The run t writes a and b, owned by two storage nodes. The merge to s2 is held back. */
const halfCommitted = `
  owner s1:a
  owner s2:b
  init a=0
  init b=0
  t@C1 get a
  t@C1 get b
  keep storage.merge to s2
  t@C1 put a=1
  t@C1 put b=1 &
  wait 100`;

test('T25 half of a commit is seen where no cut is read; elsewhere the other half is waited for', async () => {
  await playAtEveryLevel(
    `${halfCommitted}
     r@C2 get a
     r@C2 get b
     mark half
     pass storage.merge to s2`,
    {},
    (outcome, level) => {
      const other = ordersAcrossKeys(level) ? 'refused: unavailable' : 0;
      expect([...outcome.saw('r', 'a'), ...outcome.saw('r', 'b')], level).toEqual([1, other]);
      expect(outcome.wasAnsweredAt('half', 't'), level).toBe(false);
      expect(outcome.failure('t')).toBeUndefined();
      expect([outcome.final('a'), outcome.final('b')]).toEqual([1, 1]);
      expect(outcome.violations()).toEqual([]);
    },
  );
});

test('T25 a crash between the two halves: the record is finished, one value a key', async () => {
  // Hold the scheduler's retries, so that only recovery can finish the commit.
  await playAtEveryLevel(
    `${halfCommitted}
     hold control>s1
     crash s1
     pass storage.merge to s2
     wait 3000
     r@C2 all a
     r@C2 all b
     heal control>s1`,
    {},
    (outcome, level) => {
      expect([outcome.saw('r', 'a'), outcome.saw('r', 'b')], level).toEqual([[[1]], [[1]]]);
      expect(outcome.answersSent('t')).toBe(1);
      expect(outcome.failure('t')).toBeUndefined();
      expect(outcome.violations()).toEqual([]);
    },
  );
});
