// A put replaces the versions that its session has seen or, if it has seen none, the cached version.
import { expect, test } from 'vitest';
import { playAtEveryLevel, type AtEveryLevel } from './play-schedule.ts';

/** Timestamps alone order writes that did not see each other; versions keep them side by side. */
const bySiblings = <T>(kept: T, ordered: T): AtEveryLevel<T> => ({
  lww: ordered,
  'repeatable-read': ordered,
  'single-key-causal': kept,
  'multi-key-causal': kept,
  causal: kept,
  'causal-cut': kept,
});

interface Row {
  readonly name: string;
  readonly schedule: string;
  /** The siblings that `r` and `t` read: `kept` at the causal levels, `ordered` under LWW. */
  readonly kept: readonly unknown[];
  readonly ordered: readonly unknown[];
}

const cachedTwice = `
  init k=0
  warm A:k
  warm B:k`;

const rows: readonly Row[] = [
  {
    name: 'puts one after the other leave one value',
    schedule: `
      p@A put k=a
      q@B put k=b
      r@C all k`,
    kept: [['b']],
    ordered: [['b']],
  },
  {
    name: 'two concurrent writes leave both, and the next put replaces both',
    schedule: `${cachedTwice}
      p@A put k=a
      q@B put k=b
      r@C all k
      push
      s@A put k=c
      push
      t@C all k`,
    kept: [['a', 'b'], ['c']],
    ordered: [['b'], ['c']],
  },
  {
    name: 'a put after reading an older version keeps newer writes',
    schedule: `${cachedTwice}
      s.f@A get k
      q@B put k=b
      push
      s.g@A put k=c
      r@C all k`,
    kept: [['b', 'c']],
    ordered: [['c']],
  },
  {
    name: 'a put after reading only another key replaces newer writes',
    schedule: `${cachedTwice}
      warm A:j
      s.f@A get j
      q@B put k=b
      push
      s.g@A put k=c
      r@C all k`,
    kept: [['c']],
    ordered: [['c']],
  },
  {
    name: 'a put after a delete leaves one value',
    schedule: `
      init k=0
      warm A:k
      p@A delete k
      q@A put k=b
      r@C all k`,
    kept: [['b']],
    ordered: [['b']],
  },
];

test.each(rows)('[CACHE8] $name', async ({ schedule, kept, ordered }) => {
  await playAtEveryLevel(schedule, {}, (outcome, level) => {
    const saw = ['r', 't'].slice(0, kept.length).flatMap((run) => outcome.saw(run, 'k'));
    expect(saw, level).toEqual(bySiblings(kept, ordered)[level]);
    expect(outcome.violations()).toEqual([]);
  });
});
