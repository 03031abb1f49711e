/**
 * The ranges that a serializable run has queried, counted or listed (docs/internals/protocol.md#phantoms).
 *
 * Like a key, a range has a version: the number of the last change, for each storage node and term. Each
 * node's part of a range also has a key-like name. The code that validates and locks keys therefore handles
 * ranges too.
 */
import type { Key, StorageId } from '../base/ids.ts';
import { localName, qualify, type SpaceId, spaceOf } from '../base/space.ts';
import { clocksEqual, covers, joinClocks, type VectorClock } from '../clock/vector-clock.ts';
import { entriesToJoin, writableMap } from '../collections/grown-map.ts';
import { versionOf } from '../lattice/capsule-view.ts';
import type { KeyIndex } from '../query/key-index.ts';
import { isInRange, type PositionRange } from '../query/position.ts';
import type { Session } from './session.ts';

export interface ReadRange extends PositionRange {
  readonly space: SpaceId;
  /** `id` is absent for a range over key names, which uses no declared index. */
  readonly index: KeyIndex & { readonly id?: string | undefined };
}

/** `?` is not a valid space id, so a range's name cannot collide with a key. */
const NAME_PREFIX = qualify('?', '');

const textOf = ({ space, index, prefix, from, before }: ReadRange): string =>
  JSON.stringify([space, index.id, index.prefix, prefix, from, before, ...index.fields]);

/** Marks the entry for the latest version of a range that was read more than once. JSON ignores it. */
const LATEST = ' ';

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function rangeOfText(text: string): ReadRange | undefined {
  const list = parsed(text);
  if (!Array.isArray(list)) return undefined;
  const texts = list.map((one: unknown) => (typeof one === 'string' ? one : undefined));
  const [space, id, keys = '', prefix = '', from, before, ...rest] = texts;
  const fields = rest.filter((field) => field !== undefined);
  return space === undefined
    ? undefined
    : { space, index: { id, prefix: keys, fields }, prefix, from, before };
}

export const isRangeName = (name: Key): boolean => name.startsWith(NAME_PREFIX);

const nameOf = (node: StorageId, text: string): Key => `${NAME_PREFIX}${node} ${text}`;

/** The storage node in a range's name; `undefined` if the name is an ordinary key. */
export const nodeOfRange = (name: Key): StorageId | undefined =>
  isRangeName(name) ? name.slice(NAME_PREFIX.length, name.indexOf(' ')) : undefined;

/** The range that a name stands for; `undefined` if the name is an ordinary key. */
export const rangeOfName = (name: Key): ReadRange | undefined =>
  isRangeName(name) ? rangeOfText(name.slice(name.indexOf(' ') + 1)) : undefined;

/** The lock of a range at one node. It leaves out the bounds, which may differ in the next attempt. */
export const rangeLockOf = (range: ReadRange, node: StorageId): Key =>
  nameOf(node, textOf({ ...range, from: undefined, before: undefined }));

/** The lock of a key, which is the key itself, or of a range. */
export function lockOf(name: Key): Key {
  const range = rangeOfName(name);
  return range === undefined ? name : rangeLockOf(range, nodeOfRange(name) ?? '');
}

/** The key to show in messages for users: the key itself, or a range's prefix. */
export function shownKeyOf(name: Key): Key {
  const range = rangeOfName(name);
  return range === undefined ? name : qualify(range.space, range.index.prefix);
}

/** The entry of a node's term in the version of a range. */
export const rangeWriterOf = (node: StorageId, term: number): string => `${node} ${term}`;

/**
 * Combines the versions from two reads of a range. It keeps the lower number of each entry, and both entries
 * if a node's term has changed.
 */
function earlier(a: VectorClock, b: VectorClock): VectorClock {
  const both = new Map(a);
  for (const [writer, count] of b) both.set(writer, Math.min(count, a.get(writer) ?? count));
  return both.size === a.size && covers(both, a) ? a : both;
}

/**
 * Records that the commit must fail if another run changes the range after this version. If the range was
 * read before in another version, both are kept, because a read-only run may be validated in the past.
 */
export function recordRange(session: Session, range: ReadRange, version: VectorClock): Session {
  const { ranges = new Map<string, VectorClock>() } = session;
  const text = textOf(range);
  const before = ranges.get(text);
  if (before !== undefined && clocksEqual(before, version)) return session;
  const next = writableMap(ranges, false);
  const latest = joinClocks(ranges.get(text + LATEST) ?? before ?? version, version);
  if (before !== undefined) next.set(text + LATEST, latest);
  return { ...session, ranges: next.set(text, earlier(before ?? version, version)) };
}

/** The `ranges` of two merged sessions, as fields to spread over the first. */
export function rangesOfEither(a: Session, b: Session): Pick<Session, 'ranges'> {
  if (b.ranges === undefined) return {};
  if (a.ranges === undefined || a.ranges === b.ranges) return { ranges: b.ranges };
  const ranges = new Map(a.ranges);
  for (const [text, version] of b.ranges) {
    const before = ranges.get(text) ?? version;
    const isLatest = text.endsWith(LATEST);
    if (!isLatest && !clocksEqual(before, version)) {
      const latest = joinClocks(before, version);
      ranges.set(text + LATEST, joinClocks(ranges.get(text + LATEST) ?? latest, latest));
    }
    ranges.set(text, isLatest ? joinClocks(before, version) : earlier(before, version));
  }
  return { ranges };
}

/** Each node's part of the session's ranges, by its name. */
export function* rangeVersionsOf({ ranges }: Session): Generator<readonly [Key, VectorClock]> {
  for (const [text, version] of ranges ?? [])
    for (const [node, entries] of Map.groupBy(version, ([writer]) => writer.split(' ')[0] ?? ''))
      yield [nameOf(node, text), new Map(entries)];
}

/**
 * Whether a write of the key can change the range. In an index, that holds for every key under its prefix.
 */
export const mayChangeRange = (range: ReadRange, key: Key): boolean =>
  spaceOf(key) === range.space &&
  (range.index.fields.length === 0
    ? isInRange(range, localName(key))
    : localName(key).startsWith(range.index.prefix));

/**
 * Finds a phantom: a key that `writer` wrote, and that may fall into a range that `reader` read without
 * seeing that write.
 */
export function phantomOf(reader: Session, writer: Session): Key | undefined {
  if (reader.ranges === undefined) return undefined;
  let ranges: readonly ReadRange[] | undefined;
  for (const [key, written] of entriesToJoin(reader.writes, writer.writes)) {
    if (covers(versionOf(reader.writes.get(key)), versionOf(written))) continue;
    ranges ??= [...reader.ranges.keys()].flatMap((text) => rangeOfText(text) ?? []);
    if (ranges.some((range) => mayChangeRange(range, key))) return key;
  }
  return undefined;
}
