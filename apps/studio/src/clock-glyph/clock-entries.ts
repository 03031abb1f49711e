/**
 * Turns a version vector into what people read: short writer names, counts, and clock times for counts
 * that are timestamps. Pure.
 */
import type { VersionVector } from '@stormglass/contract';
import {
  COUNTS_PER_INCARNATION,
  FORMER_PUTS,
  HYBRID_TICKS_PER_MS,
  LWW_WRITER,
  type Ordering,
  wallMsOf,
  type WriterId,
} from '@stormglass/core';

export interface ClockEntry {
  readonly writer: WriterId;
  /** The worker's name if it is unique within this version, otherwise the full writer id. */
  readonly label: string;
  readonly count: number;
  /** The count as text; a timestamp is given as a clock time. */
  readonly countText: string;
  /** The count is a hybrid timestamp. */
  readonly isTime: boolean;
  /** The count is larger than in the previous version. */
  readonly isNewest: boolean;
}

/** The labels of the writers whose counts are hybrid timestamps. */
const TIME_LABELS: ReadonlyMap<WriterId, string> = new Map([
  [LWW_WRITER, 'last write'],
  [FORMER_PUTS, 'puts before restart'],
]);

const twoDigits = (value: number) => String(value).padStart(2, '0');

/** `10:42:07.123` in this computer's time zone, with `+n` for the n-th write within one millisecond. */
export function hybridTimeText(timestamp: number): string {
  const time = new Date(wallMsOf(timestamp));
  const logical = timestamp % HYBRID_TICKS_PER_MS;
  const milliseconds = String(time.getMilliseconds()).padStart(3, '0');
  const seconds = `${twoDigits(time.getSeconds())}.${milliseconds}`;
  const clock = `${twoDigits(time.getHours())}:${twoDigits(time.getMinutes())}:${seconds}`;
  return logical === 0 ? clock : `${clock}+${logical}`;
}

/** `10:41:58.744`, without the logical part. */
export const wallTimeText = (timestamp: number): string => hybridTimeText(timestamp).slice(0, 12);

/** `41:58.744`, without the hour, for narrow places. */
export const shortHybridTimeText = (timestamp: number): string => wallTimeText(timestamp).slice(3);

/** Replaces timestamps in a sentence, as in `{lww:7354125807329219,w1.2:6}`, with clock times. */
export const sentenceWithTimes = (sentence: string): string =>
  sentence.replaceAll(/\b([a-z][a-z-]*):(\d{13,16})\b/gu, (text, writer: string, count: string) => {
    const label = TIME_LABELS.get(writer);
    return label === undefined ? text : `${label} ${hybridTimeText(Number(count))}`;
  });

/** `w2.5-2` is writer slot 2 of incarnation 5 of worker `w2`. */
const workerOf = (writer: WriterId): string => /^[^.]+/u.exec(writer)?.[0] ?? writer;

const countOf = (version: VersionVector | undefined, writer: WriterId): number =>
  version !== undefined && Object.hasOwn(version, writer) ? (version[writer] ?? 0) : 0;

/** Shared, because creating a collator for each comparison would dominate sorting a large clock. */
const inCountingOrder = new Intl.Collator('en', { numeric: true });

/** LWW first, then writers in the order a person counts (`w2` before `w10`). Zeros are left out. */
export function clockEntriesOf(
  version: VersionVector,
  before?: VersionVector,
): readonly ClockEntry[] {
  const writers = Object.keys(version)
    .filter((writer) => countOf(version, writer) > 0)
    .toSorted(
      (a, b) =>
        Number(b === LWW_WRITER) - Number(a === LWW_WRITER) || inCountingOrder.compare(a, b),
    );
  const ofWorker = Map.groupBy(writers, workerOf);
  return writers.map((writer) => {
    const count = countOf(version, writer);
    const timeLabel = TIME_LABELS.get(writer);
    const isTime = timeLabel !== undefined;
    const worker = workerOf(writer);
    const isAlone = ofWorker.get(worker)?.length === 1;
    return {
      writer,
      label: timeLabel ?? (isAlone ? worker : writer),
      count,
      countText: isTime ? hybridTimeText(count) : String(count),
      isTime,
      isNewest: before !== undefined && count > countOf(before, writer),
    };
  });
}

/**
 * The `max` most informative entries, in their original order. Entries that grew are preferred, then counts
 * over times, then larger counts.
 */
export function significantEntries(
  entries: readonly ClockEntry[],
  max: number,
): readonly ClockEntry[] {
  if (entries.length <= max) return entries;
  const best = entries.toSorted(
    (a, b) =>
      Number(b.isNewest) - Number(a.isNewest) ||
      Number(a.isTime) - Number(b.isTime) ||
      b.count - a.count,
  );
  const chosen = new Set(best.slice(0, max));
  return entries.filter((entry) => chosen.has(entry));
}

/** The most writers that are read out to a screen reader. */
const WRITERS_SAID_MAX = 12;

/** The version as text for screen readers. */
export function clockWords(version: VersionVector): string {
  const entries = clockEntriesOf(version);
  if (entries.length === 0) return 'absent, no version';
  const parts = entries
    .slice(0, WRITERS_SAID_MAX)
    .map((entry) =>
      entry.writer === LWW_WRITER
        ? `last written at ${entry.countText}`
        : `${entry.label} ${entry.countText}`,
    );
  const rest = entries.length - parts.length;
  return `version ${parts.join(', ')}${rest > 0 ? ` and ${rest} more writers` : ''}`;
}

/** The sign and wording of each ordering, for "a is … b". */
export const orderingWords: Readonly<
  Record<Ordering, { readonly sign: string; readonly words: string }>
> = {
  before: { sign: '≺', words: 'older' },
  same: { sign: '=', words: 'same' },
  after: { sign: '≻', words: 'newer' },
  concurrent: { sign: '∥', words: 'neither knows the other' },
};

/** `newer than required`, for "this version is …". */
export function comparisonWords(ordering: Ordering, referenceName: string): string {
  switch (ordering) {
    case 'before':
      return `older than ${referenceName}`;
    case 'same':
      return `same as ${referenceName}`;
    case 'after':
      return `newer than ${referenceName}`;
    case 'concurrent':
      return `this and ${referenceName}: neither knows the other`;
  }
}

export interface ClockDifference {
  readonly writer: WriterId;
  readonly count: string;
  readonly reference: string;
  /** `+2`, `−1`, `same`, or for times the distance in milliseconds. */
  readonly difference: string;
  readonly isDeciding: boolean;
}

/** One row per writer of either version. */
export function clockDifferencesOf(
  version: VersionVector,
  reference: VersionVector,
): readonly ClockDifference[] {
  const joined: Record<string, number> = Object.fromEntries(
    [...Object.keys(version), ...Object.keys(reference)].map((writer) => [writer, 1]),
  );
  return clockEntriesOf(joined).map(({ writer, isTime }) => {
    const own = countOf(version, writer);
    const other = countOf(reference, writer);
    const text = (count: number) => {
      if (count === 0) return '–';
      return isTime ? hybridTimeText(count) : String(count);
    };
    return {
      writer,
      count: text(own),
      reference: text(other),
      difference: isTime ? timeDifference(own, other) : countDifference(own - other),
      isDeciding: own !== other,
    };
  });
}

function countDifference(difference: number): string {
  if (difference === 0) return 'same';
  return difference > 0 ? `+${difference}` : `−${-difference}`;
}

function timeDifference(own: number, other: number): string {
  if (own === other) return 'same';
  if (other === 0) return 'only here';
  if (own === 0) return 'missing';
  const sign = own > other ? '+' : '−';
  const ms = Math.abs(own - other) / HYBRID_TICKS_PER_MS;
  return ms >= 1_000 ? `${sign}${(ms / 1_000).toFixed(1)} s` : `${sign}${Number(ms.toFixed(3))} ms`;
}

/** `7` for a worker's seventh write, `2.7` for that of its second incarnation. */
export function shortCountText(count: number): string {
  const incarnation = Math.floor(count / COUNTS_PER_INCARNATION);
  return `${incarnation > 1 ? `${incarnation}.` : ''}${count % COUNTS_PER_INCARNATION}`;
}
