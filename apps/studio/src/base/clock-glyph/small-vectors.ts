/**
 * The versions of one key on one screen, as vectors of at most five columns and small numbers
 * (docs/reference/events.md#how-a-version-is-written). Any two of them compare as their raw vectors do. Pure.
 */
import type { VersionVector } from '@stormglass/contract';
import {
  EXPIRY_WRITER,
  FORMER,
  FORMER_PUTS,
  LWW_WRITER,
  ownEntryOf,
  type ShownVersion,
  versionEntriesOf,
  withoutEras,
  type WriterId,
  writerPartsOf,
} from '@stormglass/core';

const COLUMNS_MAX = 5;
/** Keeps every number below 100. */
const ROWS_MAX = 99;
/** Two rows need at most two columns, so these always fit. */
const SELECTED_MAX = 2;
/** The columns of a lone version whose writer is unknown, and the fewest that idle workers make up. */
const LONE_COLUMNS = 2;

interface SmallColumn {
  readonly writer: WriterId;
  /** `w1`, `w1′`, `API` or `time`. */
  readonly name: string;
}

export interface SmallVectors {
  readonly columns: readonly SmallColumn[];
  /** The number of columns that are not shown. */
  readonly folded: number;
  /** A number for each column; `undefined` for a version that was left out, or is none of the rows. */
  readonly countsOf: (version: VersionVector) => readonly number[] | undefined;
  /** The column of the write's own entry; -1 if it has none, or that is folded. */
  readonly ownOf: (shown: ShownVersion) => number;
}

interface Row {
  readonly counts: ReadonlyMap<WriterId, number>;
  own: WriterId | undefined;
}

const identities = new WeakMap<VersionVector, string>();

/** Equal for equal versions. */
export function identityOf(version: VersionVector): string {
  const identity =
    identities.get(version) ??
    JSON.stringify(Object.entries(withoutEras(version)).toSorted(([a], [b]) => (a < b ? -1 : 1)));
  identities.set(version, identity);
  return identity;
}

const countIn = ({ counts }: Row, writer: WriterId): number => counts.get(writer) ?? 0;

const inReadingOrder = (writers: Iterable<WriterId>): readonly WriterId[] =>
  versionEntriesOf(Object.fromEntries(Array.from(writers, (writer) => [writer, 1]))).map(
    ({ writer }) => writer,
  );

/** The columns that keep every order among the rows; `undefined` if that takes too many. */
function keptColumns(rows: readonly Row[], all: readonly WriterId[]): Set<WriterId> | undefined {
  const differs = (writer: WriterId) => new Set(rows.map((row) => countIn(row, writer))).size > 1;
  const owns = new Set(rows.flatMap(({ own }) => own ?? []));
  const kept = new Set([...owns].filter((writer) => rows.length === 1 || differs(writer)));
  for (const row of rows)
    for (const other of rows) {
      if (kept.size > COLUMNS_MAX) return undefined;
      const isAhead = (writer: WriterId) => countIn(row, writer) > countIn(other, writer);
      const first = row === other || [...kept].some(isAhead) ? undefined : all.find(isAhead);
      if (first !== undefined) kept.add(first);
    }
  return kept.size > COLUMNS_MAX ? undefined : kept;
}

function ownerName(writer: WriterId): string {
  if (writer === LWW_WRITER) return 'time';
  if (writer === EXPIRY_WRITER) return 'expiry';
  if (writer === FORMER || writer === FORMER_PUTS) return 'earlier';
  const worker = writerPartsOf(writer)?.worker ?? writer;
  return /^api\d*$/u.test(worker) ? 'API' : worker;
}

const PRIMES = ['', '′', '″', '‴', '⁗'];

const namedColumns = (writers: readonly WriterId[]): readonly SmallColumn[] =>
  writers.map((writer, at) => {
    const owner = ownerName(writer);
    const before = writers.slice(0, at).filter((other) => ownerName(other) === owner);
    return { writer, name: `${owner}${PRIMES[before.length] ?? ''}` };
  });

/** Adds workers that have no column, since one cell does not read as a vector. That changes no order. */
function withIdleWorkers(
  writers: readonly WriterId[],
  present: ReadonlySet<WriterId>,
  workers: readonly string[],
): readonly WriterId[] {
  const idle = workers
    .filter((worker) => writers.every((writer) => ownerName(writer) !== worker))
    .map((worker) => [...present].find((writer) => ownerName(writer) === worker) ?? worker)
    .slice(0, Math.max(0, LONE_COLUMNS - writers.length));
  return [...writers, ...idle].toSorted(
    (a, b) => workers.indexOf(ownerName(a)) - workers.indexOf(ownerName(b)),
  );
}

/**
 * @param versions oldest first. Where the columns do not suffice, the oldest are left out.
 * @param selected versions among them, of which the first two are never left out
 * @param workers those that may write the key, for a screen that shows their caches
 */
export function smallVectorsOf(
  versions: readonly ShownVersion[],
  selected: readonly VersionVector[] = [],
  workers: readonly string[] = [],
): SmallVectors {
  const rows = new Map<string, Row>();
  for (const shown of versions) {
    const identity = identityOf(shown.version);
    const row = rows.get(identity) ?? {
      counts: new Map(Object.entries(withoutEras(shown.version))),
      own: undefined,
    };
    row.own ??= ownEntryOf(shown)?.writer;
    // A version counts as old as its last mention.
    rows.delete(identity);
    rows.set(identity, row);
  }
  const staying = new Set([...new Set(selected.map(identityOf))].slice(0, SELECTED_MAX));
  const leaving = [...rows.keys()].filter((identity) => !staying.has(identity));
  for (const identity of leaving.splice(0, Math.max(0, rows.size - ROWS_MAX)))
    rows.delete(identity);
  const writersNow = () => new Set([...rows.values()].flatMap(({ counts }) => [...counts.keys()]));
  const all = inReadingOrder(writersNow());
  let kept = keptColumns([...rows.values()], all);
  for (const identity of leaving) {
    if (kept !== undefined) break;
    rows.delete(identity);
    kept = keptColumns([...rows.values()], all);
  }
  const present = writersNow();
  const needed = kept?.size ? inReadingOrder(kept) : inReadingOrder(present).slice(0, LONE_COLUMNS);
  // A lone version is compared with no other, so the column of a client's first write can go.
  const ofWorkers = needed.filter((one) => rows.size > 1 || workers.includes(ownerName(one)));
  const writers =
    workers.length > 0 && ofWorkers.length < LONE_COLUMNS
      ? withIdleWorkers(ofWorkers, present, workers)
      : needed;
  const ranks = writers.map((writer) => {
    const counts = new Set([0, ...[...rows.values()].map((row) => countIn(row, writer))]);
    return [...counts].toSorted((a, b) => a - b);
  });
  return {
    columns: namedColumns(writers),
    folded: [...present].filter((writer) => !writers.includes(writer)).length,
    countsOf(version) {
      if (identityOf(version) === '[]') return writers.map(() => 0);
      const row = rows.get(identityOf(version));
      return row && writers.map((writer, at) => ranks[at]?.indexOf(countIn(row, writer)) ?? 0);
    },
    ownOf(shown) {
      const own = ownEntryOf(shown)?.writer ?? rows.get(identityOf(shown.version))?.own;
      return own === undefined ? -1 : writers.indexOf(own);
    },
  };
}

/** The first page has the newest versions, and each further one those that the pages before left out. */
export function pageOf(
  versions: readonly ShownVersion[],
  selected: readonly VersionVector[],
  page: number,
): { readonly vectors: SmallVectors; readonly more: number } {
  const vectors = smallVectorsOf(versions, selected);
  const isLeftOut = ({ version }: ShownVersion) => vectors.countsOf(version) === undefined;
  const more = versions.filter(isLeftOut).length;
  if (page === 0 || more === 0) return { vectors, more };
  const staying = new Set([...new Set(selected.map(identityOf))].slice(0, SELECTED_MAX));
  const rest = versions.filter(
    (version) => isLeftOut(version) || staying.has(identityOf(version.version)),
  );
  return pageOf(rest, selected, page - 1);
}

/** `{w1: 2, w2: 1}` or `absent`; `undefined` for a version that was left out. */
export function smallText({ columns, countsOf }: SmallVectors, version: VersionVector) {
  if (Object.values(version).every((count) => count === 0)) return 'absent';
  const counts = countsOf(version);
  return counts && `{${columns.map(({ name }, at) => `${name}: ${counts[at]}`).join(', ')}}`;
}

/** Sentences on the names of columns that are no plain workers. */
export function legendOfColumns({ columns }: SmallVectors): string {
  const names = new Set(columns.map(({ name }) => name));
  const primed = [...names].find((name) => name.endsWith('′') && !name.startsWith('earlier'));
  return [
    primed && `${primed} is ${primed.slice(0, -1)} too, for a second write at once.`,
    names.has('API') && 'API counts writes that were made outside a run.',
    names.has('time') && 'The column time orders last-writer-wins writes.',
    names.has('expiry') && 'The column expiry counts values that expired.',
    names.has('earlier') && 'The column earlier stands for the writes before a compaction.',
  ]
    .filter(Boolean)
    .join(' ');
}
