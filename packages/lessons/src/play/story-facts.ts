/**
 * Turns the end of a play into the facts that claims ask about.
 */
import {
  type CapsuleOrAbsent,
  compareTexts,
  must,
  processName,
  siblingsOf,
  valueOf,
} from '@stormglass/core';
import {
  keysOf,
  type ScriptedPlay,
  type ScriptedSchedule,
  seenIn,
} from '@stormglass/simulator/scripted';
import type { StoryCopy, StoryFacts } from '../story/played-story.ts';

export const ABSENT = 'nothing';

/** Writes a value as claims do. An array holds siblings. */
export function formatValue(value: unknown): string {
  if (Array.isArray(value) && value.length > 0)
    return value.map(formatValue).toSorted(compareTexts).join('|');
  return typeof value === 'string' || typeof value === 'number' ? String(value) : ABSENT;
}

export function formatCopy(copy: CapsuleOrAbsent = 'absent'): string {
  if (copy === 'absent') return ABSENT;
  const texts =
    copy.kind === 'register' ? siblingsOf(copy).map(({ value }) => value) : [valueOf(copy)];
  return formatValue(texts.map((text): unknown => JSON.parse(text ?? 'null')));
}

export function contentOf(copy: CapsuleOrAbsent = 'absent'): Pick<StoryCopy, 'value' | 'shares'> {
  const value = formatCopy(copy);
  if (copy === 'absent' || copy.kind !== 'counter') return { value };
  const shares = [...Map.groupBy(copy.shares, ([writer]) => processName(writer))]
    .toSorted(([a], [b]) => compareTexts(a, b))
    .map(([writer, own]) => ({
      writer,
      amount: own.reduce((sum, [, { up, down }]) => sum + up - down, 0),
    }));
  return { value, shares };
}

export function factsOf({ runs, keys }: ScriptedSchedule, play: ScriptedPlay): StoryFacts {
  return {
    runs: [...runs.values()].map(({ name, steps }) => {
      const answer = must(play.answers.get(name), `the answer of ${name}`);
      const seen = seenIn(answer);
      const reads = steps
        .filter(({ lineIndex }) => lineIndex in seen)
        .flatMap((step) =>
          keysOf(step).map((key) => ({ key, value: formatValue(seen[step.lineIndex]) })),
        );
      return { name, attempts: answer.attempts, failure: answer.failure?.type, reads };
    }),
    keys: keys.map((key) => ({
      key,
      stored: formatCopy(play.stored.get(key)),
      trips: play.fetchedKeys.filter((fetched) => fetched === key).length,
    })),
  };
}
