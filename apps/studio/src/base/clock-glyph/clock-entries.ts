/** The words around the notation of versions: titles and legends. Pure. */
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
  type VersionEntry,
  versionEntriesOf,
  wallMsOf,
  withoutEras,
  writerPartsOf,
} from '@stormglass/core';
import { namesText } from '../text/phrases.ts';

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

/** Sentences on what these versions show beyond workers and their counts. */
export function legendOf(versions: readonly VersionVector[]): string {
  const all = Object.fromEntries(versions.flatMap((version) => Object.entries(version)));
  const entries = versionEntriesOf(withoutEras(all));
  const slots = entries.filter(({ writer }) => (writerPartsOf(writer)?.slot ?? 1) > 1);
  const worker = slots[0] && processName(slots[0].writer);
  const names = slots.flatMap(({ writer, name }) => (processName(writer) === worker ? name : []));
  const named = names.length > 3 ? `${names[0]} to ${names.at(-1)}` : namesText(names);
  const later = entries.find(({ writer }) => (writerPartsOf(writer)?.family ?? 1) > 1);
  const hasMillions = versions.some((version) =>
    Object.entries(version).some(
      ([writer, count]) => countPartsOf(writer, count) && count > 2 * COUNTS_PER_INCARNATION,
    ),
  );
  return [
    worker &&
      (names.length > 1
        ? `${named} are ${worker} too: it uses them for writes that overlap.`
        : `${named} is ${worker} too: it uses that for writes that overlap.`),
    later && `${later.name} is ${processName(later.writer)} after a restart.`,
    hasMillions && 'A count jumps to the next million at a restart.',
    entries.some(({ writer }) => writer === LWW_WRITER) && 'Times are in UTC.',
    entries.some(({ writer }) => writer === FORMER || writer === FORMER_PUTS) &&
      'The column earlier stands for the writes before a restart or a compaction.',
  ]
    .filter(Boolean)
    .join(' ');
}

const WRITERS_NAMED_MAX = 3;

/**
 * `at 10:42:07`, `on Mar 3 at 10:42:07` or `by w1 and w2`, for a list of keys, whose versions are
 * not compared with each other.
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
  const entries = versionEntriesOf(withoutEras(version), Date.now());
  if (entries.length === 0) return 'absent, no version';
  const rest = entries.length - WRITERS_SAID_MAX;
  return [
    ...entries
      .slice(0, WRITERS_SAID_MAX)
      .map((entry) => `${entry.name}: ${entry.countText} is ${entryWords(entry)}`),
    ...(rest > 0 ? [`and ${rest} more writers`] : []),
  ].join('\n');
}
