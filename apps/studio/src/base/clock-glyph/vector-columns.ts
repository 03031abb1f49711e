/** The columns of drawn vectors: their order, their cells' texts, their widths and their lines. Pure. */
import type { VersionVector } from '@stormglass/contract';
import {
  isTimestamp,
  processName,
  versionEntriesOf,
  wallMsOf,
  withoutEras,
  writeCountText,
  type WriterId,
} from '@stormglass/core';

export interface Column {
  /** The writer slot, without an era. */
  readonly writer: WriterId;
  readonly name: string;
  /** Columns of one worker stand together, and a line breaks only between workers. */
  readonly worker: string;
  /** In multiples of the counts' font size. */
  readonly widthEm: number;
  /** The column holds times, and has others beside it. A time then takes two small lines. */
  readonly isStacked?: boolean;
}

/** A count's text in the parts that a cell sets in different sizes. */
interface CellParts {
  readonly above: string;
  readonly main: string;
  readonly after: string;
}

/** As in `Vector.module.css`. */
const GAP_EM = { slots: 0.14, workers: 0.54 };
const WIDTH_EM = { least: 1.9, digit: 0.62, smallCharacter: 0.48, padding: 0.54 };

const countsByVersion = new WeakMap<VersionVector, ReadonlyMap<WriterId, number>>();

/** The latest count of each writer slot. */
export function countsOf(version: VersionVector): ReadonlyMap<WriterId, number> {
  const counts = countsByVersion.get(version) ?? new Map(Object.entries(withoutEras(version)));
  countsByVersion.set(version, counts);
  return counts;
}

export const countIn = (version: VersionVector, { writer }: Pick<Column, 'writer'>): number =>
  countsOf(version).get(writer) ?? 0;

/** Equal for equal versions. */
export const identityOf = (version: VersionVector): string =>
  JSON.stringify([...countsOf(version)].toSorted(([a], [b]) => (a < b ? -1 : 1)));

/** The clocks of the Lab and of lessons start at this time, so its day is their today. */
const SIMULATION_START_MS = Date.UTC(2026, 0, 1);
const DAY_MS = 86_400_000;

/** The time whose date the notation leaves out, for a text with these counts. */
export function nowFor(counts: readonly number[]): number {
  const isSimulated = counts.some((count) => {
    const sinceMs = wallMsOf(count) - SIMULATION_START_MS;
    return sinceMs >= 0 && sinceMs < DAY_MS;
  });
  return isSimulated ? SIMULATION_START_MS : Date.now();
}

export const countTextOf = (writer: WriterId, count: number): string =>
  writeCountText(writer, count, nowFor([count]));

export function cellPartsOf(countText: string, isStacked = false): CellParts {
  const [, millions, rest = ''] = /^(\d+M\+)(\d+)$/u.exec(countText) ?? [];
  if (millions !== undefined) return { above: millions, main: rest, after: '' };
  const [, date = '', seconds, ms = '', ticks = ''] =
    /^(\S+ )?([\d:]{8})(\.\d{3})(\d+)$/u.exec(countText) ?? [];
  if (seconds === undefined) return { above: '', main: countText, after: '' };
  return isStacked
    ? { above: date + seconds, main: '', after: ms + ticks }
    : { above: date, main: seconds + ms, after: ticks };
}

/** The width of a cell with these texts. */
export function cellWidthOf(name: string, texts: readonly string[], isStacked = false): number {
  const widths = texts.map((text) => {
    const { above, main, after } = cellPartsOf(text, isStacked);
    const small = WIDTH_EM.smallCharacter;
    const digits = main.replaceAll(/[:.]/gu, '').length;
    const line = (digits + main.length) * (WIDTH_EM.digit / 2) + after.length * small;
    return Math.max(line, above.length * small) + WIDTH_EM.padding;
  });
  return Math.max(WIDTH_EM.least, name.length * WIDTH_EM.smallCharacter + 0.25, ...widths);
}

/**
 * A column for each entry that any of the versions has.
 * @param stacksTime a time takes two small lines even if it stands alone
 */
export function columnsOf(
  versions: readonly VersionVector[],
  stacksTime = false,
): readonly Column[] {
  const writers = new Set(versions.flatMap((version) => [...countsOf(version).keys()]));
  const columns = versionEntriesOf(Object.fromEntries([...writers].map((id) => [id, 1]))).map(
    ({ writer, name }) => {
      const counts = versions.map((version) => countIn(version, { writer }));
      const hasTimes = counts.some((count) => isTimestamp(writer, count));
      const isStacked = hasTimes && (stacksTime || writers.size > 1);
      const texts = counts.map((count) => countTextOf(writer, count));
      const worker = processName(writer);
      const widthEm = cellWidthOf(name, texts, isStacked);
      return {
        writer,
        name,
        worker,
        widthEm,
        isStacked,
        isEven: !hasTimes && /^w\d/u.test(worker),
      };
    },
  );
  // The workers' cells are equally wide, so that they line up when a vector wraps.
  const evenEm = Math.max(...columns.map(({ isEven, widthEm }) => (isEven ? widthEm : 0)));
  return columns.map(({ isEven, ...column }) => (isEven ? { ...column, widthEm: evenEm } : column));
}

/** Neighbouring columns of one worker. */
export function workersOf(columns: readonly Column[]): readonly (readonly Column[])[] {
  const groups: Column[][] = [];
  for (const column of columns) {
    const last = groups.at(-1);
    if (last?.[0]?.worker === column.worker) last.push(column);
    else groups.push([column]);
  }
  return groups;
}

export const widthOf = (columns: readonly Column[]): number =>
  columns.reduce((sum, { widthEm, worker }, at) => {
    const gap = columns[at - 1]?.worker === worker ? GAP_EM.slots : GAP_EM.workers;
    return sum + widthEm + (at === 0 ? 0 : gap);
  }, 0);

/** Breaks between workers. Only a worker whose columns do not fit a line by themselves is split. */
export function linesOf(
  columns: readonly Column[],
  roomEm: number,
): readonly (readonly Column[])[] {
  const lines: Column[][] = [];
  for (const worker of workersOf(columns))
    for (const part of widthOf(worker) > roomEm ? worker.map((column) => [column]) : [worker]) {
      const last = lines.at(-1);
      if (last && widthOf([...last, ...part]) <= roomEm) last.push(...part);
      else lines.push([...part]);
    }
  return lines;
}
