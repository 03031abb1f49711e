/**
 * Descriptions of the consistency levels, which are not totally ordered (docs/reference/levels.md).
 */
import { levelWords, lostUpdateRemedy } from '@stormglass/contract/text/level-words';
import { type ConsistencyLevel, levelTraits } from '@stormglass/core';

export { levelWords, lostUpdateRemedy };

export interface LevelWords {
  readonly level: ConsistencyLevel;
  readonly words: string;
  /** One sentence: what it promises, and about what. */
  readonly sentence: string;
  /** One answer for each of {@link levelQuestions}. */
  readonly answers: readonly [Guarantee, Guarantee, Guarantee, Guarantee];
}

/** `part`: only within one key or one cache. */
type Guarantee = 'yes' | 'part' | 'no';

export const levelQuestions = [
  'A key read twice is the same',
  'Concurrent writes are kept',
  'Causes come before effects',
  'Only one run can win',
] as const;

export const levels: readonly LevelWords[] = [
  {
    level: 'lww',
    words: levelWords('lww'),
    sentence: 'The write with the latest clock wins. Reads promise nothing to each other.',
    answers: ['no', 'no', 'no', 'no'],
  },
  {
    level: 'repeatable-read',
    words: levelWords('repeatable-read'),
    sentence: 'One key at a time: every function of a run reads the same version of it.',
    answers: ['yes', 'no', 'no', 'no'],
  },
  {
    level: 'single-key-causal',
    words: levelWords('single-key-causal'),
    sentence: 'One key at a time: no concurrent write is lost, both values are kept.',
    answers: ['no', 'yes', 'part', 'no'],
  },
  {
    level: 'multi-key-causal',
    words: levelWords('multi-key-causal'),
    sentence: 'One cache at a time: it never holds an effect without its cause.',
    answers: ['no', 'yes', 'part', 'no'],
  },
  {
    level: 'causal',
    words: levelWords('causal'),
    sentence: 'Along the whole run, on every worker: never an effect before its cause.',
    answers: ['no', 'yes', 'yes', 'no'],
  },
  {
    level: 'causal-cut',
    words: levelWords('causal-cut'),
    sentence: 'As Causal, and nothing read later reveals that an earlier read was too old.',
    answers: ['yes', 'yes', 'yes', 'no'],
  },
  {
    level: 'serializable',
    words: levelWords('serializable'),
    sentence:
      'Runs act as if one came after the other. A run whose reads are outdated starts again.',
    answers: ['yes', 'yes', 'yes', 'yes'],
  },
];

/** The levels that a lesson's task offers. Serializable would solve nearly every task. */
export const levelsOfTask = (): readonly LevelWords[] =>
  levels.filter(({ level }) => !levelTraits[level].validatesAll);

/** Explains which values a put replaces at the levels that keep concurrent writes. */
export const putRule =
  'Where concurrent writes are kept, a put replaces what its run has read of the key, else ' +
  'what its cache holds. Puts one after the other leave one value; only concurrent puts are ' +
  'kept as siblings.';

export function isConsistencyLevel(text: unknown): text is ConsistencyLevel {
  return levels.some((entry) => entry.level === text);
}
