// T4: one thread writes a key twice without having read it, on the simulated cluster.
import { expect, test } from 'vitest';
import { playAtEveryLevel } from './play-schedule.ts';

test('T4 blind writes one after the other leave the last one, on every replica', async () => {
  await playAtEveryLevel(
    `F@C1 put k=f
     G@C1 put k=g
     r2@C2 all k
     r2@C2 get k
     r3@C3 get k
     crash C1
     H@C1 put k=h
     r4@C4 all k
     r4@C4 get k
     r5@C1 get k`,
    {},
    (outcome, level) => {
      expect(outcome.saw('r2', 'k'), level).toEqual([['g'], 'g']);
      expect(outcome.saw('r3', 'k'), level).toEqual(['g']);
      // A new incarnation may reuse the old writer id, because it fetches the key before writing.
      expect(outcome.saw('r4', 'k'), level).toEqual([['h'], 'h']);
      expect(outcome.saw('r5', 'k'), level).toEqual(['h']);
      expect(outcome.violations()).toEqual([]);
    },
  );
});

test('T4 a session that has read the first write replaces it', async () => {
  await playAtEveryLevel(
    `F@C1 put k=f
     G@C1 get k
     G@C1 put k=g
     r@C2 all k`,
    {},
    (outcome, level) => {
      expect(outcome.saw('r', 'k'), level).toEqual([['g']]);
    },
  );
});
