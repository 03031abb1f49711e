/**
 * The details that the notation of versions abbreviates, and the difference between two versions. Pure.
 */
import type { VersionVector } from '@stormglass/contract';
import {
  countPartsOf,
  COUNTS_PER_INCARNATION,
  EXPIRY_WRITER,
  FORMER,
  FORMER_PUTS,
  HYBRID_TICKS_PER_MS,
  isTimestamp,
  LWW_WRITER,
  type Ordering,
  processName,
  type VersionEntry,
  versionEntriesOf,
  versionText,
  wallMsOf,
  withoutEras,
  writeCountText,
  type WriterId,
  writerPartsOf,
} from '@stormglass/core';
import { isTagged } from './version-graph.ts';

const twoDigits = (value: number) => String(value).padStart(2, '0');

/** `10:42:07.123` in this computer's time zone. */
export function wallTimeText(timestamp: number): string {
  const time = new Date(wallMsOf(timestamp));
  const clock = [time.getHours(), time.getMinutes(), time.getSeconds()].map(twoDigits).join(':');
  return `${clock}.${String(time.getMilliseconds()).padStart(3, '0')}`;
}

/** `write 4 of w1, after 2 restarts` */
export function entryWords({ writer, count }: Pick<VersionEntry, 'writer' | 'count'>): string {
  if (writer === EXPIRY_WRITER) return `a value expired at ${wallTimeText(count)}`;
  if (isTimestamp(writer, count)) {
    const what = writer === FORMER_PUTS ? 'siblings from before a restart' : 'last writer wins';
    return `${what}: timestamp ${wallTimeText(count)}, logical time ${count % HYBRID_TICKS_PER_MS}`;
  }
  if (writer === FORMER) return `all merges before start ${count} of the cluster`;
  const worker = processName(writer);
  const parts = countPartsOf(writer, count);
  if (parts === undefined) return `write ${count} of ${worker}`;
  const restarts = parts.incarnation - 1;
  const after = restarts === 1 ? ', after 1 restart' : `, after ${restarts} restarts`;
  return `write ${parts.write} of ${worker}${restarts > 0 ? after : ''}`;
}

/** The meaning of the entry with this name, if the version has it. */
export function entryTitleOf(version: VersionVector, name: string | undefined): string | undefined {
  const entry = versionEntriesOf(withoutEras(version)).find((one) => one.name === name);
  return entry && entryWords(entry);
}

/** Sentences on what these versions show beyond workers and their counts. */
export function legendOf(versions: readonly VersionVector[]): string {
  const tags = new Set(versions.filter(isTagged).map((version) => countIn(version, LWW_WRITER)));
  const entries = versions.flatMap((one) => (isTagged(one) ? [] : versionEntriesOf(one)));
  const primed = entries.find(({ writer }) => (writerPartsOf(writer)?.slot ?? 1) > 1);
  const later = entries.find(({ writer }) => (writerPartsOf(writer)?.family ?? 1) > 1);
  const hasMillions = entries.some(
    ({ writer, count }) => countPartsOf(writer, count) && count > 2 * COUNTS_PER_INCARNATION,
  );
  return [
    ...[...tags].map(
      (at) =>
        `${writeCountText(LWW_WRITER, at)} is a short name for the write made at ${wallTimeText(at)}.`,
    ),
    primed &&
      `${primed.name} is ${processName(primed.writer)} too. It counts there when two of its own writes are concurrent.`,
    later && `${later.name} is ${processName(later.writer)} after a restart.`,
    hasMillions && 'A count jumps to the next million when its worker restarts.',
    entries.some(({ writer }) => writer === LWW_WRITER) &&
      'The entry lww is the newest last-writer-wins write that a version includes.',
  ]
    .filter(Boolean)
    .join(' ');
}

const WRITERS_SAID_MAX = 12;

/** The version, then a line for each of its entries. */
export function clockWords(version: VersionVector): string {
  const entries = versionEntriesOf(version);
  if (entries.length === 0) return 'absent, no version';
  const rest = entries.length - WRITERS_SAID_MAX;
  return [
    `version ${versionText(version)}`,
    ...entries.slice(0, WRITERS_SAID_MAX).map(entryWords),
    ...(rest > 0 ? [`and ${rest} more writers`] : []),
  ].join('\n');
}

/** The sign and wording of each ordering, for "a is … b". */
export const orderingWords: Readonly<
  Record<Ordering, { readonly sign: string; readonly words: string }>
> = {
  before: { sign: '≺', words: 'older' },
  same: { sign: '=', words: 'same' },
  after: { sign: '≻', words: 'newer' },
  concurrent: { sign: '∥', words: 'concurrent' },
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
      return `concurrent with ${referenceName}`;
  }
}

export interface ClockDifference {
  readonly writer: WriterId;
  readonly name: string;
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
  return versionEntriesOf({ ...reference, ...version }).map(({ writer, name, count }) => {
    const [own, other] = [countIn(version, writer), countIn(reference, writer)];
    return {
      writer,
      name,
      count: writeCountText(writer, own),
      reference: writeCountText(writer, other),
      difference: isTimestamp(writer, count)
        ? timeDifference(own, other)
        : countDifference(writer, own, other),
      isDeciding: own !== other,
    };
  });
}

const countIn = (version: VersionVector, writer: WriterId): number =>
  Object.hasOwn(version, writer) ? (version[writer] ?? 0) : 0;

function countDifference(writer: WriterId, own: number, other: number): string {
  if (own === other) return 'same';
  const [mine, theirs] = [countPartsOf(writer, own), countPartsOf(writer, other)];
  if (own === 0) return 'missing';
  if (other === 0) return 'only here';
  // Counts of two incarnations are a million apart, which is no number of writes.
  if (mine?.incarnation !== theirs?.incarnation)
    return own > other ? 'after a restart' : 'before a restart';
  return own > other ? `+${own - other}` : `−${other - own}`;
}

function timeDifference(own: number, other: number): string {
  if (own === other) return 'same';
  if (other === 0) return 'only here';
  if (own === 0) return 'missing';
  const sign = own > other ? '+' : '−';
  const ms = Math.abs(own - other) / HYBRID_TICKS_PER_MS;
  return ms >= 1_000 ? `${sign}${(ms / 1_000).toFixed(1)} s` : `${sign}${Number(ms.toFixed(3))} ms`;
}
