/** The raw entries of a key's versions as rows, with a column for each writer that any of them has. Pure. */
import {
  differingWriters,
  HYBRID_TICKS_PER_MS,
  isTimestamp,
  ownEntryOf,
  type ShownVersion,
  wallMsOf,
  withoutEras,
  writeCountText,
  type WriterId,
  writerName,
} from '@stormglass/core';
import { wallTimeText } from './clock-entries.ts';

interface VersionColumnsView {
  /** Empty if all versions are absent. */
  readonly columns: readonly { readonly writer: WriterId; readonly name: string }[];
  readonly rows: readonly (readonly { readonly text: string; readonly isOwn: boolean }[])[];
}

const twoDigits = (value: number) => String(value).padStart(2, '0');

function dayOf(timestamp: number): string {
  const time = new Date(wallMsOf(timestamp));
  return `${time.getFullYear()}-${twoDigits(time.getMonth() + 1)}-${twoDigits(time.getDate())}`;
}

/** Tags have no order, so timestamps that differ are times, as exact as it takes to order them. */
function timeTexts(counts: readonly number[]): (timestamp: number) => string {
  const times = [...new Set(counts)].filter((count) => count > 0);
  const hasDays = new Set(times.map(dayOf)).size > 1;
  const hasTies = new Set(times.map(wallMsOf)).size < times.length;
  return (timestamp) =>
    [
      ...(hasDays ? [dayOf(timestamp)] : []),
      wallTimeText(timestamp),
      ...(hasTies ? [`+${timestamp % HYBRID_TICKS_PER_MS}`] : []),
    ].join(' ');
}

export function versionColumnsOf(shown: readonly ShownVersion[]): VersionColumnsView {
  const clocks = shown.map(({ version }) => new Map(Object.entries(withoutEras(version))));
  const all = differingWriters([{}, ...shown.map(({ version }) => version)]);
  const columns = all.map((writer) => {
    const counts = clocks.map((clock) => clock.get(writer) ?? 0);
    const hasTimes = isTimestamp(writer, Math.max(...counts));
    const isOneTime = new Set([0, ...counts]).size === 2 && all.length > 1;
    const timeText = hasTimes && !isOneTime ? timeTexts(counts) : undefined;
    const texts = counts.map((count) =>
      count > 0 && timeText !== undefined ? timeText(count) : writeCountText(writer, count),
    );
    return { writer, texts };
  });
  return {
    columns: columns.map(({ writer }) => ({ writer, name: writerName(writer) })),
    rows: shown.map((write, at) => {
      const own = ownEntryOf(write)?.writer;
      return columns.map(({ writer, texts }) => ({ text: texts[at] ?? '', isOwn: writer === own }));
    }),
  };
}
