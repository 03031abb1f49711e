/**
 * The one notation in which people read a version (docs/reference/events.md#how-a-version-is-written):
 * `{w1: 4, w2: 1}` for a vector, and `@w1·4` or `@k3f9x` for the name of one write.
 *
 * Braces hold the whole vector, and an entry reads the same wherever it stands. So any two vectors can be
 * compared entry by entry, even if they come from different screens.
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

const PRIMES = ['', '′', '″', '‴'];
const SUPERSCRIPTS = '⁰¹²³⁴⁵⁶⁷⁸⁹';

/** Marks the writer slots as mathematics marks derivatives: `′`, `″`, `‴`, then `⁽⁴⁾`. */
const slotMarkOf = (slot: number): string =>
  PRIMES[slot - 1] ??
  `⁽${String(slot - 1).replaceAll(/\d/gu, (digit) => SUPERSCRIPTS.charAt(Number(digit)))}⁾`;

/** `w1`; `w1′` for its second writer slot; `w1#2` for a process that could not reuse the name. */
export function writerName(writer: WriterId): string {
  if (writer === FORMER) return 'merges before start';
  if (writer === FORMER_PUTS) return 'puts before the restart';
  const { family = 1, slot = 1 } = writerPartsOf(writer) ?? {};
  return `${processName(writer)}${family > 1 ? `#${family}` : ''}${slotMarkOf(slot)}`;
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

/** `4`, and `1000004` after a restart of the worker: the larger number is always the later write. */
export function writeCountText(writer: WriterId, count: number): string {
  if (count === 0) return '0';
  if (isTimestamp(writer, count)) return timestampTag(count);
  const { incarnation = 0 } = countPartsOf(writer, count) ?? {};
  return String(incarnation > 0 ? count - COUNTS_PER_INCARNATION : count);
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

/** A write, or any version of a key. */
export interface ShownVersion {
  readonly version: Counts;
  /** For a write: its writer id, or only its worker. */
  readonly writer?: string | undefined;
}

/**
 * The entry that a write has added to what it saw; `undefined` if the version may join several writes.
 * A worker has one count for all its writer slots, so its largest entry is its newest write.
 */
export function ownEntryOf({ version, writer }: ShownVersion): VersionEntry | undefined {
  const entries = versionEntriesOf(withoutEras(version));
  if (entries.length === 1) return entries.find((entry) => entry.writer !== FORMER);
  if (writer === undefined) return undefined;
  return (
    entries.find((entry) => entry.writer === withoutEra(writer)) ??
    entries
      .filter((entry) => writerPartsOf(entry.writer)?.worker === writer)
      .toSorted((a, b) => b.count - a.count)[0]
  );
}

const nameOf = ({ writer, count, name, countText }: VersionEntry): string =>
  isTimestamp(writer, count) ? countText : `@${name}·${countText}`;

/** `@w1·4` or `@k3f9x`; `undefined` if the version is not known to be one write. */
export function writeName(shown: ShownVersion): string | undefined {
  const own = ownEntryOf(shown);
  return own && nameOf(own);
}

/** The most entries that braces hold. A hot key can have thousands. */
const BRACED_MAX = 8;
/** The most writes that the summary of a larger vector names. */
const NAMED_MAX = 3;

export interface VersionParts {
  /** All entries of the vector, or none if `words` stand in its place. */
  readonly entries: readonly (VersionEntry & { readonly isOwn: boolean })[];
  /** `absent`, the name of a write, or `12 entries of w1, w17, w33`. */
  readonly words: string | undefined;
}

function summaryOf(entries: readonly VersionEntry[], among: readonly Counts[]): string {
  const others = among.map(withoutEras);
  const ahead = entries.filter(({ writer, count }) =>
    others.some((other) => (other[writer] ?? 0) < count),
  );
  if (ahead.length > 0)
    return `${entries.length} entries with ${ahead.slice(0, NAMED_MAX).map(nameOf).join(', ')}`;
  const names = [...new Set(entries.map(({ writer }) => processName(writer)))];
  const whose = names.length > BRACED_MAX ? `${names.length} workers` : names.join(', ');
  return `${entries.length} entries of ${whose}`;
}

/** The pieces of {@link versionText}, for a screen that styles them or breaks the line. */
export function versionPartsOf(shown: ShownVersion, among: readonly Counts[] = []): VersionParts {
  const all = versionEntriesOf(withoutEras(shown.version));
  if (all.length === 0) return { entries: [], words: 'absent' };
  const own = shown.writer === undefined && all.length > 1 ? undefined : ownEntryOf(shown);
  if (all.length > BRACED_MAX || (all.length === 1 && own?.writer === LWW_WRITER))
    return { entries: [], words: own === undefined ? summaryOf(all, among) : nameOf(own) };
  const entries = all.map((entry) => ({ ...entry, isOwn: entry.writer === own?.writer }));
  return { entries, words: undefined };
}

/**
 * `{w1: 4, w2: 1}`, `@k3f9x` or `absent`.
 * @param among the other versions of the sentence. A vector too large for braces names writes that they lack.
 */
export function versionText(version: Counts, among?: readonly Counts[]): string {
  const { entries, words } = versionPartsOf({ version }, among);
  return words ?? `{${entries.map(({ name, countText }) => `${name}: ${countText}`).join(', ')}}`;
}

/** The writer of `version`, if that is ahead of all `earlier` versions in just one entry. */
export function writerAfter(version: Counts, earlier: readonly Counts[]): WriterId | undefined {
  const [writer, ...more] = Object.entries(version)
    .filter(([id, count]) => count > 0 && earlier.every((other) => (other[id] ?? 0) < count))
    .map(([id]) => id);
  return more.length === 0 ? writer : undefined;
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
