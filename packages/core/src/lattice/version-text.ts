/**
 * The one notation in which people read a version (docs/reference/events.md#how-a-version-is-written):
 * `{API: 2, w1: 2M+8, w1-2: 358}`.
 *
 * The text depends on the version alone. So any two vectors can be compared entry by entry, even if they
 * come from different screens.
 */
import { utcDateAndTime } from '../text/iso-time.ts';
import { withoutEra, type WriterId } from '../base/ids.ts';
import { machineOfWorker } from '../base/machine.ts';
import { HYBRID_TICKS_PER_MS, type HybridTimestamp, wallMsOf } from '../clock/hybrid-clock.ts';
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

/**
 * Parses a writer id such as `w2.1-3` into worker, id family and writer slot. Lessons name a worker by one
 * letter.
 */
const WRITER_ID =
  /^(?<worker>w\d+|[A-Z]|api\d*)\.(?<family>[1-9]\d*)(?:-(?<slot>[2-9]|[1-9]\d+))?$/u;

export interface WriterParts {
  readonly worker: string;
  /** Above 1 if the worker's process started before the writes of its predecessor had settled. */
  readonly family: number;
  readonly slot: number;
}

/** `undefined` for a writer that is not a process, such as `lww` or `former`. */
export function writerPartsOf(writer: WriterId): WriterParts | undefined {
  const { worker, family, slot = 1 } = WRITER_ID.exec(withoutEra(writer))?.groups ?? {};
  return worker === undefined ? undefined : { worker, family: Number(family), slot: Number(slot) };
}

const SPECIAL_NAMES: ReadonlyMap<WriterId, string> = new Map([
  [LWW_WRITER, 'time'],
  [FORMER, 'earlier'],
  [FORMER_PUTS, 'earlier-puts'],
]);

/** The process behind a writer id: `w1`, or `API` and `API/m2` for a server that takes writes of keys. */
export function processName(writer: WriterId): string {
  const worker = writerPartsOf(writer)?.worker ?? writer;
  const number = /^api(?<number>\d*)$/u.exec(worker)?.groups?.['number'];
  if (number === undefined) return SPECIAL_NAMES.get(writer) ?? worker;
  return number === '' ? 'API' : `API/${machineOfWorker(`w${number}`)}`;
}

/** `w1`; `w1-2` for its second writer slot; `w1#2` for a process that could not reuse the name. */
function writerName(writer: WriterId): string {
  const { family = 1, slot = 1 } = writerPartsOf(writer) ?? {};
  return `${processName(writer)}${family > 1 ? `#${family}` : ''}${slot > 1 ? `-${slot}` : ''}`;
}

/**
 * Counts from this value up are timestamps. No writer makes this many writes, and every real timestamp is
 * larger.
 */
const TIMESTAMP_MIN = 1e12;

/** Whether the count is a hybrid timestamp, and not a number of writes. */
export const isTimestamp = (writer: WriterId, count: number): boolean =>
  writer === LWW_WRITER || count >= TIMESTAMP_MIN;

/**
 * Splits a worker's count into its incarnation and the write number within it. `undefined` for other counts.
 */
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

const DAY_MS = 86_400_000;
/** Four decimal places keep the 4,096 logical ticks of a millisecond apart. */
const TICK_DIGITS = 4;

/** `14:15:39.3656252` in UTC, after its date unless that is the day of `nowMs`. */
function timestampText(timestamp: HybridTimestamp, nowMs: number | undefined): string {
  const wallMs = wallMsOf(timestamp);
  const { date, time } = utcDateAndTime(wallMs);
  const fraction = (timestamp % HYBRID_TICKS_PER_MS) / HYBRID_TICKS_PER_MS;
  const ticks = String(Math.floor(fraction * 10 ** TICK_DIGITS)).padStart(TICK_DIGITS, '0');
  const isToday = nowMs !== undefined && Math.floor(nowMs / DAY_MS) === Math.floor(wallMs / DAY_MS);
  return `${isToday ? '' : `${date} `}${time}${ticks}`;
}

/**
 * Formats a count: `359` in a worker's first incarnation, `2M+8` in a later one, or a time.
 * @param nowMs if omitted, a time always includes its date, so that the string stays correct when it is
 * stored
 */
export function writeCountText(writer: WriterId, count: number, nowMs?: number): string {
  if (count === 0) return '0';
  if (isTimestamp(writer, count)) return timestampText(count, nowMs);
  const { incarnation = 0, write = count } = countPartsOf(writer, count) ?? {};
  return incarnation > 1 ? `${incarnation}M+${write}` : String(write);
}

/** Pads numbers with zeros, so that string order is numeric order. A collator would depend on the machine. */
const sortKeyOf = (writer: WriterId): string =>
  `${withoutEra(writer).replaceAll(/\d+/gu, (digits) => digits.padStart(20, '0'))} ${writer}`;

/** The entries in natural order (`w2` before `w10`), with `lww` last. Zero counts are left out. */
export function versionEntriesOf(version: Counts, nowMs?: number): readonly VersionEntry[] {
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
      countText: writeCountText(writer, count, nowMs),
    }));
}

/** A write, or any version of a key. */
export interface ShownVersion {
  readonly version: Counts;
  /** For a write: its writer id, or only its worker. */
  readonly writer?: string | undefined;
}

/**
 * The clock entry that identifies a write; `undefined` if the version may be a join of several writes. A
 * worker shares one counter among its writer slots, so its largest entry is its newest write.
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

/** The most entries that a sentence spells out. A hot key can have thousands. */
const BRACED_MAX = 12;
/** The most entries or workers that the summary of a larger vector names. */
const NAMED_MAX = 3;

const entryText = ({ name, countText }: Pick<VersionEntry, 'name' | 'countText'>): string =>
  `${name}: ${countText}`;

/** `{w1: 4, w2: 1}`, with all of these entries. */
export const entriesText = (entries: readonly Pick<VersionEntry, 'name' | 'countText'>[]): string =>
  `{${entries.map(entryText).join(', ')}}`;

function summaryOf(entries: readonly VersionEntry[], among: readonly Counts[]): string {
  const others = among.map(withoutEras);
  const ahead = entries.filter(({ writer, count }) =>
    others.some((other) => (other[writer] ?? 0) < count),
  );
  if (ahead.length > 0)
    return `${entries.length} entries with ${ahead.slice(0, NAMED_MAX).map(entryText).join(', ')}`;
  const names = [...new Set(entries.map(({ writer }) => processName(writer)))];
  const whose = names.length > NAMED_MAX ? `${names.length} workers` : names.join(', ');
  return `${entries.length} entries of ${whose}`;
}

/**
 * Formats a version for use in a sentence: `{w1: 4, w2: 1}`, `absent`, or `30 entries of 8 workers`.
 * @param among the other versions in the sentence. The summary of a large vector names entries in which it is
 * ahead of them.
 */
export function versionText(
  version: Counts,
  among: readonly Counts[] = [],
  nowMs?: number,
): string {
  const entries = versionEntriesOf(withoutEras(version), nowMs);
  if (entries.length === 0) return 'absent';
  return entries.length > BRACED_MAX ? summaryOf(entries, among) : entriesText(entries);
}

/** The writer of `version`, if that is ahead of all `earlier` versions in just one entry. */
export function writerAfter(version: Counts, earlier: readonly Counts[]): WriterId | undefined {
  const [writer, ...more] = Object.entries(version)
    .filter(([id, count]) => count > 0 && earlier.every((other) => (other[id] ?? 0) < count))
    .map(([id]) => id);
  return more.length === 0 ? writer : undefined;
}

/**
 * Merges the entries of each writer slot across server starts, keeping the highest count. That count implies
 * the earlier ones, because a put only uses a slot if it replaces all of the slot's earlier writes.
 */
export function withoutEras(version: Counts): Counts {
  const ascending = Object.entries(version)
    .filter(([, count]) => count > 0)
    .toSorted(([, a], [, b]) => a - b);
  return Object.fromEntries(ascending.map(([writer, count]) => [withoutEra(writer), count]));
}
