/**
 * The one notation in which people read a version (docs/events.md#how-a-version-is-written):
 * `{w1: 4, w2: 1}`, and `@k3f9x` for a last-writer-wins timestamp.
 *
 * The text depends on the version alone, not on a screen, a run or a time zone. So a version reads the
 * same everywhere, and whatever tells two versions apart has to leave a mark in it.
 */
import { withoutEra, type WriterId } from '../base/ids.ts';
import { machineOfWorker } from '../base/machine.ts';
import type { HybridTimestamp } from '../clock/hybrid-clock.ts';
import { COUNTS_PER_INCARNATION } from '../clock/vector-clock.ts';
import { FORMER } from './after-restart.ts';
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

const SUPERSCRIPTS = '⁰¹²³⁴⁵⁶⁷⁸⁹';

/** One prime for each restart, as derivatives are written: `′`, `′′`, `⁽³⁾`. */
function primes(restarts: number): string {
  if (restarts < 3) return '′'.repeat(restarts);
  return `⁽${String(restarts).replaceAll(/\d/gu, (digit) => SUPERSCRIPTS.charAt(Number(digit)))}⁾`;
}

const LETTERS = 'abcdefghijklmnopqrstuvwxyz';

/** 2 is `b`, 27 is `aa`. */
const lettersOf = (number: number): string =>
  number === 0
    ? ''
    : lettersOf(Math.floor((number - 1) / LETTERS.length)) +
      LETTERS.charAt((number - 1) % LETTERS.length);

/** The process behind a writer id: `w1`, or `HTTP` and `HTTP on m2` for a server that takes writes of keys. */
export function processName(writer: WriterId): string {
  if (writer === FORMER) return 'before the restart';
  const worker = writerPartsOf(writer)?.worker ?? writer;
  const number = /^api(?<number>\d*)$/u.exec(worker)?.groups?.['number'];
  if (number === undefined) return worker;
  return number === '' ? 'HTTP' : `HTTP on ${machineOfWorker(`w${number}`)}`;
}

/** `w1`; `w1b` for its second writer slot; `w1′` for a replacement that could not reuse the name. */
export function writerName(writer: WriterId): string {
  const parts = writerPartsOf(writer);
  if (parts === undefined) return writer;
  return parts.worker + (parts.slot > 1 ? lettersOf(parts.slot) : '') + primes(parts.family - 1);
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

/** `4`; `4′` after a restart of the worker, which is later than any count without the prime. */
export function writeCountText(writer: WriterId, count: number): string {
  if (count === 0) return '0';
  if (isTimestamp(writer, count)) return timestampTag(count);
  const parts = countPartsOf(writer, count);
  if (parts === undefined) return String(count);
  // A count below the first incarnation's can only come from a file that was written by hand.
  return `${parts.write}${parts.incarnation === 0 ? '°' : primes(parts.incarnation - 1)}`;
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

/** The most writers that a version lists. A hot key can have thousands. */
const WRITERS_SHOWN_MAX = 4;

export interface VersionParts {
  /** The entries inside the braces. */
  readonly entries: readonly VersionEntry[];
  /** `+12 #a81kq`: how many writers are not listed, and a tag of their counts. */
  readonly rest: string | undefined;
  /** `@k3f9x`: the last-writer-wins write that the version is, or has replaced. */
  readonly stamp: string | undefined;
}

/**
 * Leaves out a writer slot's entries from earlier starts of the server. The slot's later count stands for
 * them, because a put takes a slot only if it replaces all of the slot's earlier writes.
 */
function latestOfEachSlot(entries: readonly VersionEntry[]): VersionEntry[] {
  const latest = new Map<WriterId, VersionEntry>();
  for (const entry of entries) {
    const slot = withoutEra(entry.writer);
    if (entry.count > (latest.get(slot)?.count ?? 0)) latest.set(slot, entry);
  }
  return [...latest.values()];
}

/** The pieces of {@link versionText}, for a screen that styles them or breaks the line. */
export function versionPartsOf(version: Counts): VersionParts {
  const all = versionEntriesOf(version);
  const stamp = all.find(({ writer }) => writer === LWW_WRITER)?.countText;
  const entries = latestOfEachSlot(all.filter(({ writer }) => writer !== LWW_WRITER));
  if (entries.length <= WRITERS_SHOWN_MAX) return { entries, rest: undefined, stamp };
  const hidden = entries.splice(WRITERS_SHOWN_MAX - 1);
  let digest = 0;
  for (const character of hidden.map(({ writer, count }) => `${writer}:${count}`).join())
    digest = (digest * 131 + (character.codePointAt(0) ?? 0)) % TAG_MODULUS;
  return { entries, rest: `+${hidden.length} #${tagOf(digest)}`, stamp };
}

/** The vector and the timestamp, as far as the version has them; `absent` if it has neither. */
export function versionLines(version: Counts): readonly string[] {
  const { entries, rest, stamp } = versionPartsOf(version);
  const counts = [...entries.map(({ name, countText }) => `${name}: ${countText}`), rest ?? []];
  const lines = [entries.length > 0 ? `{${counts.flat().join(', ')}}` : [], stamp ?? []].flat();
  return lines.length > 0 ? lines : ['absent'];
}

/** `{w1: 4, w2: 1}`, `@k3f9x`, `{w1: 4} @k3f9x` or `absent`. */
export const versionText = (version: Counts): string => versionLines(version).join(' ');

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
