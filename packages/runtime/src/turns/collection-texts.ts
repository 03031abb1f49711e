/**
 * Builds the JSON text of a large set or map over several event-loop turns. The result is the same as from
 * `valueOf`, which would sort and join all members in one turn.
 */
import {
  type Capsule,
  type CapsuleOrAbsent,
  distinctFilter,
  encodedBytes,
  type EncodedValue,
  type MapField,
  mapSum,
  must,
  setSum,
  valueOf,
} from '@stormglass/core';
import { MEMBERS_PER_TURN_MAX } from '../limits.ts';
import { runsOf } from './pieces.ts';

type Collection = Extract<Capsule, { kind: 'set' | 'map' }>;
/** A generator that yields after each event-loop turn's worth of work. */
type Steps<Result> = Generator<undefined, Result>;

/** Checking a member for duplicates costs many times more than comparing or copying it. */
const SORTED_PER_TURN_MAX = { count: MEMBERS_PER_TURN_MAX / 8, length: 128 * 1024 };

const membersOf = (capsule: Collection): { readonly size: number } =>
  capsule.kind === 'set' ? capsule.elements : capsule.fields;

/** Whether the value is a set or a map whose text takes more than one event-loop turn to build. */
export function isLargeCollection(found: CapsuleOrAbsent): found is Collection {
  if (found === 'absent' || (found.kind !== 'set' && found.kind !== 'map')) return false;
  const { size } = membersOf(found);
  return (
    size > SORTED_PER_TURN_MAX.count ||
    (size > 0 && encodedBytes(found) > SORTED_PER_TURN_MAX.length)
  );
}

const fieldText = (name: string, value: EncodedValue): string => `${JSON.stringify(name)}:${value}`;

/** The characters of all members, each with the comma or bracket that follows it. */
const elementLengths = setSum((element) => element.length + 1);
const fieldLengths = mapSum<MapField>((name, { value }) => fieldText(name, value).length + 1);

/**
 * The length of a value's JSON text, for events. The text of a large collection is not built, so elements of
 * a large set that differ only in the order of their fields are each counted.
 */
export function valueLengthOf(capsule: Capsule): number {
  if (!isLargeCollection(capsule)) return valueOf(capsule)?.length ?? 0;
  const length =
    capsule.kind === 'set' ? elementLengths(capsule.elements) : fieldLengths(capsule.fields);
  return '['.length + length;
}

function* merged(left: readonly string[], right: readonly string[]): Steps<readonly string[]> {
  const both: string[] = [];
  let [leftIndex, rightIndex] = [0, 0];
  for (;;) {
    const a = left[leftIndex];
    const b = right[rightIndex];
    if (a === undefined || b === undefined) {
      return both.concat(left.slice(leftIndex), right.slice(rightIndex));
    }
    if (a < b) {
      both.push(a);
      leftIndex += 1;
    } else {
      both.push(b);
      rightIndex += 1;
    }
    if (both.length % MEMBERS_PER_TURN_MAX === 0) yield;
  }
}

/** A merge sort, by UTF-16 code unit. */
function* sorted(texts: Iterable<string>): Steps<readonly string[]> {
  const runs: (readonly string[])[] = [];
  for (const run of runsOf(texts, SORTED_PER_TURN_MAX)) {
    runs.push(run.toSorted());
    yield;
  }
  while (runs.length > 1) {
    const [left = [], right = []] = runs.splice(0, 2);
    runs.push(yield* merged(left, right));
    yield;
  }
  return runs[0] ?? [];
}

/**
 * The sets that are known to contain no duplicates, so that only a set's first read has to search for them.
 */
const withoutDuplicates = new WeakSet<object>();

function* setText(elements: ReadonlySet<EncodedValue>): Steps<EncodedValue> {
  const isDistinct = withoutDuplicates.has(elements) ? () => true : distinctFilter();
  const pieces: string[] = [];
  let count = 0;
  for (const run of runsOf(yield* sorted(elements), SORTED_PER_TURN_MAX)) {
    const distinct = run.filter(isDistinct);
    if (distinct.length > 0) pieces.push(distinct.join(','));
    count += distinct.length;
    yield;
  }
  if (count === elements.size) withoutDuplicates.add(elements);
  return `[${pieces.join(',')}]`;
}

function* mapText(
  fields: ReadonlyMap<string, { readonly value: EncodedValue }>,
): Steps<EncodedValue> {
  const names = yield* sorted(fields.keys());
  const texts = names
    .values()
    .map((name) => fieldText(name, must(fields.get(name), 'a name has its field').value));
  const pieces: string[] = [];
  for (const run of runsOf(texts, SORTED_PER_TURN_MAX)) {
    pieces.push(run.join(','));
    yield;
  }
  return `{${pieces.join(',')}}`;
}

interface Building {
  readonly steps: Steps<EncodedValue>;
  readers: number;
  text?: EncodedValue;
}

/**
 * The texts being built, keyed by the collection's members. Concurrent readers share the work, so memory use
 * does not grow with their number.
 */
const building = new WeakMap<object, Building>();

/** Builds the text of a non-empty collection. Call `next` once per event-loop turn. */
export function* collectionText(capsule: Collection): Steps<EncodedValue> {
  const members = membersOf(capsule);
  const shared: Building = building.get(members) ?? {
    steps: capsule.kind === 'set' ? setText(capsule.elements) : mapText(capsule.fields),
    readers: 0,
  };
  shared.readers += 1;
  building.set(members, shared);
  try {
    while (shared.text === undefined) {
      const next = shared.steps.next();
      if (next.done === true)
        shared.text = must(next.value, 'the steps of another reader did not throw');
      else yield;
    }
    return shared.text;
  } finally {
    shared.readers -= 1;
    if (shared.readers === 0) building.delete(members);
  }
}
