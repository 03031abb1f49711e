/** The shipped lesson that tells of a find. Pure. */
import type { AnomalyName, Conclusion, Verdict } from '@stormglass/contract/lab';
import { allLevels, type ConsistencyLevel } from '@stormglass/core';
import { isLostUpdate } from '@stormglass/lab/races';

export const lessonTitles = {
  'one-trip-two-prices': 'One trip, two prices',
  'the-lost-passenger': 'The lost passenger',
  'two-signs-at-once': 'Two signs at once',
  'an-answer-without-a-question': 'An answer without a question',
  'half-a-payment': 'Half a payment',
  'nobody-at-the-light': 'Nobody at the light',
  'a-causal-cut': 'A causal cut',
};

export type LessonId = keyof typeof lessonTitles;

const onAnomaly: Readonly<Record<AnomalyName, LessonId>> = {
  lostWrite: 'the-lost-passenger',
  olderRead: 'one-trip-two-prices',
  unequalRead: 'one-trip-two-prices',
  unequalReread: 'one-trip-two-prices',
  missedCause: 'an-answer-without-a-question',
  readSkew: 'half-a-payment',
  writeSkew: 'nobody-at-the-light',
};

/** The lesson on what each level adds to those before it. */
const onLevel: Readonly<Partial<Record<ConsistencyLevel, LessonId>>> = {
  'repeatable-read': 'one-trip-two-prices',
  'single-key-causal': 'two-signs-at-once',
  'multi-key-causal': 'an-answer-without-a-question',
  causal: 'an-answer-without-a-question',
  'causal-cut': 'a-causal-cut',
  serializable: 'nobody-at-the-light',
};

/** For a find of an offered rule. */
export function lessonOnAnomaly({ witnesses }: Pick<Verdict, 'witnesses'>): LessonId | undefined {
  const name = witnesses.find(({ anomaly }) => anomaly !== undefined)?.anomaly;
  if (name === 'writeSkew' && isLostUpdate({ witnesses })) return onAnomaly.lostWrite;
  return Object.entries(onAnomaly).find(([anomaly]) => anomaly === name)?.[1];
}

/** A rule of one's own names no anomaly, so the lesson is the one on the first level at which it holds. */
export function lessonOnRemedy(
  conclusionAt: (level: ConsistencyLevel) => Conclusion | undefined,
): LessonId | undefined {
  const level = allLevels.find((each) => conclusionAt(each) !== 'broken');
  return level !== undefined && conclusionAt(level) === 'holds' ? onLevel[level] : undefined;
}
