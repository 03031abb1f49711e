/**
 * Tracks the items of a list that earlier segments have finished. However many there are, a checkpoint has
 * just two entries for them: their indexes, and all their results as one string.
 *
 * When a checkpoint gets large, the controller moves that string into *parts* in its own store. A segment
 * then carries only the newest results, and the list fetches the rest when it ends.
 */
import type { Failure } from '@stormglass/core';
import * as z from 'zod';
import { failure } from './failure.ts';
import { type GivenOutcomes, lengthOfGiven, STATE, textOf } from './given.ts';

const doneItems = z.object({
  /** Half-open index ranges, in ascending order. */
  ranges: z.array(z.tuple([z.number(), z.number()])),
  /** The total length of all their results. */
  length: z.number(),
  parts: z.array(z.string()),
});
export type DoneItems = z.infer<typeof doneItems>;

export const loadedParts = z.union([
  z.object({ texts: z.array(z.string()) }),
  z.object({ failure }),
]);
export type LoadedParts = z.infer<typeof loadedParts>;

export const PARTS_UNAVAILABLE: Failure = {
  type: 'unavailable',
  detail: 'The results of the earlier items of a list cannot be read now.',
};

/** The ASCII record and unit separators, which never occur in JSON text. */
const [RECORD, UNIT] = ['\u001E', '\u001F'];
/** A checkpoint up to this length is not split, so that the history can keep it for a retry of the run. */
const WHOLE_LENGTH_MAX = 256 * 1024;
const PART_LENGTH_MIN = 16 * 1024;

export function doneItemsOf(given: GivenOutcomes | undefined, list: string): DoneItems | undefined {
  const text = textOf(given?.get(list + STATE.done));
  return text === undefined ? undefined : doneItems.parse(JSON.parse(text));
}

/** The positions whose items have ended, or have outcomes in the checkpoint. */
export function begunIn(given: GivenOutcomes, list: string): number[] {
  const done = (doneItemsOf(given, list)?.ranges ?? []).flatMap(([from, to]) =>
    Array.from({ length: to - from }, (_, at) => from + at),
  );
  const open = [...given.keys()].flatMap((path) =>
    path.startsWith(`${list}[`) ? Number.parseInt(path.slice(list.length + 1), 10) : [],
  );
  return [...new Set([...done, ...open])];
}

/** The first index at or after `index` whose item is not done. */
export const nextUndone = (done: DoneItems | undefined, index: number): number =>
  done?.ranges.find(([from, to]) => from <= index && index < to)?.[1] ?? index;

/**
 * Builds the list's entries for the next checkpoint.
 * @param results the results of this segment, by index
 */
export function withDoneItems(
  given: GivenOutcomes | undefined,
  list: string,
  results: ReadonlyMap<number, string>,
): GivenOutcomes {
  const before = doneItemsOf(given, list);
  if (before === undefined && results.size === 0) return new Map();
  let text = textOf(given?.get(list + STATE.results)) ?? '';
  let { length = 0 } = before ?? {};
  const all = [...(before?.ranges ?? [])];
  for (const [index, result] of results) {
    text += `${index}${UNIT}${result}${RECORD}`;
    length += result.length;
    all.push([index, index + 1]);
  }
  const ranges: DoneItems['ranges'] = [];
  for (const [from, to] of all.toSorted(([a], [b]) => a - b)) {
    const last = ranges.at(-1);
    if (last?.[1] === from) last[1] = to;
    else ranges.push([from, to]);
  }
  return entriesOf(list, { ranges, length, parts: before?.parts ?? [] }, text);
}

/** The results in the text of a checkpoint or of a part, by index. */
export const resultsIn = (text: string): (readonly [number, string])[] =>
  text
    .split(RECORD)
    .slice(0, -1)
    .map((record) => [Number.parseInt(record, 10), record.slice(record.indexOf(UNIT) + 1)]);

/**
 * Yields the result of each call in these outcomes, by path. That includes list items whose results have not
 * been moved to a part. Mocked outcomes are skipped, since no call was made.
 */
export function* resultsOfCalls(
  given: GivenOutcomes,
): Generator<readonly [string, string | undefined]> {
  for (const [path, outcome] of given) {
    if (outcome.status !== 'returned' || outcome.isMock === true) continue;
    if (!path.includes(':')) yield [path, outcome.value];
    else if (path.endsWith(STATE.results)) {
      const list = path.slice(0, -STATE.results.length);
      for (const [index, text] of resultsIn(outcome.value ?? '')) yield [`${list}[${index}]`, text];
    }
  }
}

const entriesOf = (list: string, done: DoneItems, text: string): GivenOutcomes =>
  new Map([
    [list + STATE.done, { status: 'returned', value: JSON.stringify(done) }],
    [list + STATE.results, { status: 'returned', value: text }],
  ]);

const listsIn = (given: GivenOutcomes | undefined): string[] =>
  [...(given?.keys() ?? [])].flatMap((path) =>
    path.endsWith(STATE.done) ? path.slice(0, -STATE.done.length) : [],
  );

/** The names of the parts that these outcomes need. */
export const partsOf = (given: GivenOutcomes | undefined): readonly string[] =>
  listsIn(given).flatMap((list) => doneItemsOf(given, list)?.parts ?? []);

/**
 * Moves long result strings out of a large checkpoint and into parts.
 * @param segment makes the names of the new parts unique within their run
 */
export function spillResults(
  given: GivenOutcomes,
  segment: number,
): { readonly parts: ReadonlyMap<string, string>; readonly left: GivenOutcomes } {
  const parts = new Map<string, string>();
  const resultsOf = (list: string): string => textOf(given.get(list + STATE.results)) ?? '';
  const long = listsIn(given).filter((list) => resultsOf(list).length >= PART_LENGTH_MIN);
  if (
    long.length === 0 ||
    (lengthOfGiven(given) <= WHOLE_LENGTH_MAX && partsOf(given).length === 0)
  )
    return { parts, left: given };
  const left = new Map(given);
  for (const list of long) {
    const [done, part] = [doneItemsOf(given, list), `${segment}.${parts.size}`];
    if (done === undefined) continue;
    parts.set(part, resultsOf(list));
    for (const [path, outcome] of entriesOf(list, { ...done, parts: [...done.parts, part] }, ''))
      left.set(path, outcome);
  }
  return { parts, left };
}

/**
 * The field `given` of a failed run's `invocation.finished`. It is empty if the checkpoint is too large or
 * needs parts, since parts are deleted with their run.
 */
export function keptGiven(outcomes: GivenOutcomes | undefined): { given?: string } {
  if (outcomes === undefined || outcomes.size === 0) return {};
  const isWhole = lengthOfGiven(outcomes) <= WHOLE_LENGTH_MAX && partsOf(outcomes).length === 0;
  return { given: isWhole ? JSON.stringify([...outcomes]) : '' };
}
