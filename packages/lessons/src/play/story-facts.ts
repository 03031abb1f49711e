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
  versionOf,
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

/** The values of a key or of a read, each as in claims. There are several only for concurrent writes. */
export const formatSiblings = (value: unknown): readonly string[] =>
  Array.isArray(value) && value.length > 0 ? value.map(formatValue) : [formatValue(value)];

function valuesOf(copy: CapsuleOrAbsent = 'absent'): readonly unknown[] {
  if (copy === 'absent') return [];
  const texts =
    copy.kind === 'register' ? siblingsOf(copy).map(({ value }) => value) : [valueOf(copy)];
  return texts.map((text): unknown => JSON.parse(text ?? 'null'));
}

export const formatCopy = (copy?: CapsuleOrAbsent): string => formatValue(valuesOf(copy));

export function contentOf(copy: CapsuleOrAbsent = 'absent'): Omit<StoryCopy, 'machine' | 'key'> {
  const content = {
    value: formatCopy(copy),
    siblings: formatSiblings(valuesOf(copy)),
    version: copy === 'absent' ? {} : Object.fromEntries(versionOf(copy)),
  };
  if (copy === 'absent' || copy.kind !== 'counter') return content;
  const shares = [...Map.groupBy(copy.shares, ([writer]) => processName(writer))]
    .toSorted(([a], [b]) => compareTexts(a, b))
    .map(([writer, own]) => ({
      writer,
      amount: own.reduce((sum, [, { up, down }]) => sum + up - down, 0),
    }));
  return { ...content, shares };
}

export function factsOf({ runs, keys }: ScriptedSchedule, play: ScriptedPlay): StoryFacts {
  return {
    runs: [...runs.values()].map(({ name, steps }) => {
      const answer = must(play.answers.get(name), `the answer of ${name}`);
      const seen = seenIn(answer);
      const reads = steps
        .filter(({ lineIndex }) => lineIndex in seen)
        .flatMap((step) => {
          const read = seen[step.lineIndex];
          const content = { value: formatValue(read), siblings: formatSiblings(read) };
          return keysOf(step).map((key) => ({ key, ...content }));
        });
      return { name, attempts: answer.attempts, failure: answer.failure?.type, reads };
    }),
    keys: keys.map((key) => ({
      key,
      stored: formatCopy(play.stored.get(key)),
      siblings: formatSiblings(valuesOf(play.stored.get(key))),
      trips: play.fetchedKeys.filter((fetched) => fetched === key).length,
    })),
  };
}
