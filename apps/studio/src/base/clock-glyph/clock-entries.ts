/** The words around the notation of versions: short forms, titles and legends. Pure. */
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
  processName,
  type ShownVersion,
  type VersionEntry,
  versionEntriesOf,
  versionPartsOf,
  versionText,
  wallMsOf,
  withoutEras,
  writeCountText,
  writeName,
  type WriterId,
  writerName,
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
function entryWords({ writer, count }: Pick<VersionEntry, 'writer' | 'count'>): string {
  if (writer === EXPIRY_WRITER) return `an expiry at ${wallTimeText(count)}`;
  if (isTimestamp(writer, count)) {
    const what =
      writer === FORMER_PUTS ? 'the siblings from before a restart' : 'a last-writer-wins write';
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

/** One entry as events name it, with its meaning. */
export function rawEntryText(version: VersionVector, writer: WriterId): string {
  const count = countIn(withoutEras(version), writer);
  const entry = `${writerName(writer)}: ${writeCountText(writer, count)}`;
  return count === 0 ? entry : `${entry} is ${entryWords({ writer, count })}`;
}

/** Sentences on what these versions show beyond workers and their counts. */
export function legendOf(versions: readonly VersionVector[]): string {
  const tags = new Set(versions.filter(isTagged).map((version) => countIn(version, LWW_WRITER)));
  const entries = versions.flatMap((version) =>
    isTagged(version) ? [] : versionEntriesOf(version),
  );
  const primed =
    entries.find(({ name }) => name.endsWith('′')) ??
    entries.find(({ writer }) => (writerPartsOf(writer)?.slot ?? 1) > 1);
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

const WRITERS_NAMED_MAX = 3;

/**
 * `at 10:42:07`, `on Mar 3 at 10:42:07` or `by w1 and w2`, for a version that stands alone. Small numbers
 * only rank the versions of one key, so a lone one would always be 1.
 */
export function originText(version: VersionVector, now = new Date()): string {
  const writers = Object.keys(withoutEras(version));
  const workers = [...new Set(writers.flatMap((writer) => writerPartsOf(writer)?.worker ?? []))];
  const names = [...new Set(workers.map((worker) => (/^api\d*$/u.test(worker) ? 'API' : worker)))];
  if (names.length > WRITERS_NAMED_MAX) return `by ${names.length} writers`;
  if (names.length > 0) return `by ${new Intl.ListFormat('en').format(names.toSorted())}`;
  const timestamp = version[LWW_WRITER];
  if (timestamp === undefined) return '';
  const time = new Date(wallMsOf(timestamp));
  const day = time.toLocaleDateString('en', { month: 'short', day: 'numeric' });
  const isToday = time.toDateString() === now.toDateString();
  return `${isToday ? '' : `on ${day} `}at ${wallTimeText(timestamp).slice(0, 8)}`;
}

const WRITERS_SAID_MAX = 24;

/** A line for each entry of the version. */
export function clockWords(version: VersionVector): string {
  const entries = versionEntriesOf(withoutEras(version));
  if (entries.length === 0) return 'absent, no version';
  const rest = entries.length - WRITERS_SAID_MAX;
  return [
    ...entries
      .slice(0, WRITERS_SAID_MAX)
      .map(
        (entry) =>
          `${isTagged(version) ? '' : `${entry.name}: `}${entry.countText} is ${entryWords(entry)}`,
      ),
    ...(rest > 0 ? [`and ${rest} more writers`] : []),
  ].join('\n');
}

const countIn = (version: VersionVector, writer: WriterId): number =>
  Object.hasOwn(version, writer) ? (version[writer] ?? 0) : 0;

/** The version within `room` characters: its whole vector, or else its name or the number of its entries. */
export function fittedText(shown: ShownVersion, room: number): string {
  const { entries, words } = versionPartsOf(shown);
  const text = words ?? versionText(shown.version);
  if (text.length <= room) return text;
  const size = entries.length || Object.keys(withoutEras(shown.version)).length;
  return size === 0 ? text : (writeName(shown) ?? `${size} ${size === 1 ? 'entry' : 'entries'}`);
}
