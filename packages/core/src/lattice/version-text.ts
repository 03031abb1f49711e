/**
 * The one notation in which people read a version (docs/events.md#how-a-version-is-written):
 * `{w1: 4, w2: 1}`, and `@k3f9x` for a last-writer-wins timestamp.
 *
 * Versions that are compared show only the entries in which they differ, and all of those. Names and counts
 * are words, so that they need no legend.
 */
import { withoutEra, type WriterId } from '../base/ids.ts';
import { machineOfWorker } from '../base/machine.ts';
import type { HybridTimestamp } from '../clock/hybrid-clock.ts';
import { COUNTS_PER_INCARNATION } from '../clock/vector-clock.ts';
import { FORMER, FORMER_PUTS } from './after-restart.ts';
import { LWW_WRITER } from './capsule.ts';

/** A version as events and answers carry it: writer → count. */
type Counts = Readonly<Record<WriterId, number>>;

export interface VersionEntry {
  readonly writer: WriterId;
  readonly count: number;
  /** `w1` */
  readonly name: string;
  /** `4` */
  readonly countText: string;
}

/** `w2.1-3`: worker, family of writer ids, writer slot. Lessons name a worker by one letter. */
const WRITER_ID =
  /^(?<worker>w\d+|[A-Z]|api\d*)\.(?<family>[1-9]\d*)(?:-(?<slot>[2-9]|[1-9]\d+))?$/u;

export interface WriterParts {
  readonly worker: string;
  /** Above 1 if the worker's process started before the writes of its predecessor had settled. */
  readonly family: number;
  readonly slot: number;
}

/** `undefined` for a writer that is no process, such as `lww` or `former`. */
export function writerPartsOf(writer: WriterId): WriterParts | undefined {
  const { worker, family, slot = 1 } = WRITER_ID.exec(withoutEra(writer))?.groups ?? {};
  return worker === undefined ? undefined : { worker, family: Number(family), slot: Number(slot) };
}

/** The process behind a writer id: `w1`, or `HTTP` and `HTTP on m2` for a server that takes writes of keys. */
export function processName(writer: WriterId): string {
  if (writer === FORMER) return 'before the restart';
  const worker = writerPartsOf(writer)?.worker ?? writer;
  const number = /^api(?<number>\d*)$/u.exec(worker)?.groups?.['number'];
  if (number === undefined) return worker;
  return number === '' ? 'HTTP' : `HTTP on ${machineOfWorker(`w${number}`)}`;
}

/** `w1`; `w1 slot 2` for its second writer slot; `w1 process 2` if it could not reuse the name. */
export function writerName(writer: WriterId): string {
  if (writer === FORMER) return 'merges before start';
  if (writer === FORMER_PUTS) return 'puts before the restart';
  const { family = 1, slot = 1 } = writerPartsOf(writer) ?? {};
  const process = family > 1 ? ` process ${family}` : '';
  return `${processName(writer)}${process}${slot > 1 ? ` slot ${slot}` : ''}`;
}

/** No writer makes this many writes, and every clock has passed it. */
const TIMESTAMP_MIN = 1e12;

/** Whether the count is a hybrid timestamp, and not a number of writes. */
export const isTimestamp = (writer: WriterId, count: number): boolean =>
  writer === LWW_WRITER || count >= TIMESTAMP_MIN;

/** A worker's count as its incarnation and the number of the write in it. `undefined` for other counts. */
export function countPartsOf(
  writer: WriterId,
  count: number,
): { readonly incarnation: number; readonly write: number } | undefined {
  const worker = writerPartsOf(writer)?.worker;
  if (worker === undefined || worker === 'api' || isTimestamp(writer, count)) return undefined;
  return {
    incarnation: Math.floor(count / COUNTS_PER_INCARNATION),
    write: count % COUNTS_PER_INCARNATION,
  };
}

/**
 * `4`, or `4 after 1 restart` where restarts decide an order: it is later than any count from before.
 * @param among the versions that it is compared with; without them restarts are always named
 */
export function writeCountText(writer: WriterId, count: number, among?: readonly Counts[]): string {
  if (count === 0) return '0';
  if (isTimestamp(writer, count)) return timestampTag(count);
  const parts = countPartsOf(writer, count);
  if (parts === undefined) return String(count);
  const restarts = parts.incarnation - 1;
  const isOfAnotherIncarnation = (version: Counts) => {
    const other = withoutEras(version)[withoutEra(writer)];
    return other !== undefined && countPartsOf(writer, other)?.incarnation !== parts.incarnation;
  };
  if (restarts < 1 || among?.some(isOfAnotherIncarnation) === false) return String(parts.write);
  return `${parts.write} after ${restarts} ${restarts === 1 ? 'restart' : 'restarts'}`;
}

/** Without i, l, o and u, which are easily misread. */
const TAG_DIGITS = '0123456789abcdefghjkmnpqrstvwxyz';
const TAG_LENGTH = 5;
/** The largest prime that five such digits hold. */
const TAG_MODULUS = 33_554_393;
/** Makes the tags of neighbouring numbers differ in every digit. */
const TAG_FACTOR = 20_737_779;

function tagOf(number: number): string {
  const mixed = ((number % TAG_MODULUS) * TAG_FACTOR) % TAG_MODULUS;
  return Array.from({ length: TAG_LENGTH }, (_, at) =>
    TAG_DIGITS.charAt((mixed >> (5 * at)) & 31),
  ).join('');
}

/**
 * A timestamp has 16 digits, and a time of day would hide the part that separates close writes. So it is
 * named by a tag. Timestamps within eight seconds never share one; others do once in 33 million pairs.
 */
const timestampTag = (timestamp: HybridTimestamp): string => `@${tagOf(timestamp)}`;

/** Pads numbers, so that comparing texts counts. A collator would depend on the machine. */
const sortKeyOf = (writer: WriterId): string =>
  `${withoutEra(writer).replaceAll(/\d+/gu, (digits) => digits.padStart(20, '0'))} ${writer}`;

/** The writers in the order that a person counts (`w2` before `w10`), `lww` last. Zeros are left out. */
export function versionEntriesOf(version: Counts): readonly VersionEntry[] {
  return Object.entries(version)
    .filter(([, count]) => count > 0)
    .map(([writer, count]) => [writer, count, sortKeyOf(writer)] as const)
    .toSorted(
      ([a, , keyA], [b, , keyB]) =>
        Number(a === LWW_WRITER) - Number(b === LWW_WRITER) || (keyA < keyB ? -1 : 1),
    )
    .map(([writer, count]) => ({
      writer,
      count,
      name: writerName(writer),
      countText: writeCountText(writer, count),
    }));
}

const isCounted = ([writer, count]: readonly [WriterId, number]): boolean =>
  count > 0 && !isTimestamp(writer, count);

/** The most entries that a version lists if nothing is compared. A hot key can have thousands. */
const ENTRIES_ALONE_MAX = 8;

export interface VersionParts {
  /** The entries inside the braces. */
  readonly entries: readonly Pick<VersionEntry, 'name' | 'countText'>[];
  /** Stands after the entries or in their place: `@k3f9x`, `absent`, or `12 entries of w1, w17, w33`. */
  readonly words: string | undefined;
}

function summaryOf(writers: readonly WriterId[]): string {
  const names = [...new Set(writers.map(processName))];
  const whose = names.length > ENTRIES_ALONE_MAX ? `${names.length} workers` : names.join(', ');
  return `${writers.length} entries of ${whose}`;
}

/** The pieces of {@link versionText}, for a screen that styles them or breaks the line. */
export function versionPartsOf(version: Counts, among: readonly Counts[] = []): VersionParts {
  const counts = withoutEras(version);
  const all = versionEntriesOf(counts);
  const counted = all.filter(({ writer, count }) => isCounted([writer, count]));
  if (counted.length === 0) {
    const tag = all.find(({ writer }) => writer === LWW_WRITER)?.countText;
    const entries = all.filter(({ writer }) => writer !== LWW_WRITER);
    return { entries, words: all.length === 0 ? 'absent' : tag };
  }
  const vectors = among.filter((other) => Object.entries(other).some(isCounted));
  const differing = vectors.length === 0 ? [] : differingWriters([version, ...vectors]);
  const own = differing.filter((writer) => Object.hasOwn(counts, writer));
  // A timestamp beside a vector names an earlier write, so it is listed only where it makes a difference.
  const writers =
    [own, differing].find(({ length }) => length > 0) ?? counted.map(({ writer }) => writer);
  if (differing.length === 0 && writers.length > ENTRIES_ALONE_MAX)
    return { entries: [], words: summaryOf(writers) };
  const entries = writers.map((writer) => ({
    name: writerName(writer),
    countText: writeCountText(writer, counts[writer] ?? 0, vectors),
  }));
  return { entries, words: undefined };
}

/**
 * `{w1: 4, w2: 1}`, `@k3f9x` or `absent`.
 * @param among the versions that it is compared with. Entries that all of them share are left out.
 */
export function versionText(version: Counts, among?: readonly Counts[]): string {
  const { entries, words } = versionPartsOf(version, among);
  const vector = `{${entries.map(({ name, countText }) => `${name}: ${countText}`).join(', ')}}`;
  if (entries.length === 0) return words ?? '';
  return words === undefined ? vector : `${vector} ${words}`;
}

/** The entries that a write has added to the version `before` it; the whole version if it added none. */
export function ownPartOf(version: Counts, before: Counts): Counts {
  const own = Object.entries(version).filter(
    (entry) => isCounted(entry) && entry[1] > (before[entry[0]] ?? 0),
  );
  return own.length > 0 ? Object.fromEntries(own) : version;
}

/** The writers whose counts are not the same in all of these versions, in the order of their entries. */
export function differingWriters(versions: readonly Counts[]): readonly WriterId[] {
  const maps = versions.map((version) => new Map(Object.entries(withoutEras(version))));
  const any = Object.fromEntries(maps.flatMap((map) => [...map].filter(([, count]) => count > 0)));
  return versionEntriesOf(any)
    .map(({ writer }) => writer)
    .filter((writer) => maps.some((map) => map.get(writer) !== maps[0]?.get(writer)));
}

/**
 * The latest count of each writer slot, over all starts of the server. It stands for the earlier ones,
 * because a put takes a slot only if it replaces all of the slot's earlier writes.
 */
export function withoutEras(version: Counts): Counts {
  const ascending = Object.entries(version)
    .filter(([, count]) => count > 0)
    .toSorted(([, a], [, b]) => a - b);
  return Object.fromEntries(ascending.map(([writer, count]) => [withoutEra(writer), count]));
}
