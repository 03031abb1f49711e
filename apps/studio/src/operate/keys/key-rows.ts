/** The rows and the holders that a key's page shows, from its history. Pure. */
import {
  compareVersions,
  coversVersion,
  type KeyHistory,
  type KeyVersion,
  type KeyWrite,
  type VersionVector,
} from '@stormglass/contract';
import { writerAfter } from '@stormglass/core';
import { identityOf } from '../../base/clock-glyph/vector-columns.ts';
import { isTagged } from '../../base/clock-glyph/version-graph.ts';
import { countText } from '../../base/text/format-amount.ts';
import { type KeyAccess, keyStateOf } from '../../base/caches-and-store/key-state.ts';
import { joinOf } from '../../base/clock-glyph/vector-order.ts';

/** One value of the key. A sibling has one row, however many stored versions keep it. */
export interface KeyRow {
  readonly version: VersionVector;
  /** The number of times that a restart or a compaction has rewritten the key's versions since. */
  readonly age: number;
  readonly writer: string | undefined;
  readonly preview: string | undefined;
  readonly at: string;
  readonly by: Pick<KeyVersion, 'invocation' | 'dag' | 'function' | 'node' | 'seq'>;
  readonly write: KeyWrite | undefined;
  /** The first stored version that has it. Absent for a write that lost against a later timestamp. */
  readonly entry: KeyVersion | undefined;
}

/** Oldest first, from versions that are newest first. */
function rowsOf(versions: readonly KeyVersion[], writes: readonly KeyWrite[]): KeyRow[] {
  // A version that its successor does not cover was rewritten in between.
  const rewritten = versions.filter(
    (older, at) => !coversVersion(versions[at - 1]?.version ?? older.version, older.version),
  );
  const ageAt = (time: string) => rewritten.filter(({ at }) => time <= at).length;
  const unstored = new Map(writes.map((write) => [identityOf(write.version), write]));
  const stored = versions.toReversed().flatMap((entry, index, all) => {
    const before = all[index - 1];
    const had = new Set(
      (before?.values ?? (before ? [before] : [])).map(({ version }) => identityOf(version)),
    );
    const added = entry.values?.filter(({ version }) => !had.has(identityOf(version))) ?? [];
    return (added.length > 0 ? added.toReversed() : [entry]).map((value): KeyRow => {
      const { version, preview } = value;
      const write = unstored.get(identityOf(version));
      unstored.delete(identityOf(version));
      const writer =
        'writer' in value
          ? value.writer
          : (writerAfter(version, [before?.version ?? {}]) ?? write?.worker);
      return {
        version,
        writer,
        preview,
        at: entry.at,
        age: ageAt(entry.at),
        by: value,
        write,
        entry,
      };
    });
  });
  const oldest = versions.at(-1)?.at ?? '';
  const losers = [...unstored.values()]
    .filter(({ at, version }) => at >= oldest && isTagged(version))
    .map((write): KeyRow => {
      const { version, worker: writer, preview, at } = write;
      return { version, writer, preview, at, age: ageAt(at), by: write, write, entry: undefined };
    });
  return [...stored, ...losers].toSorted((a, b) => a.at.localeCompare(b.at));
}

/** Cuts the rows wherever all later ones cover all earlier ones, since grouping compares every pair. */
function stretchesOf(rows: readonly KeyRow[]): (readonly KeyRow[])[] {
  if (rows.some(({ version }) => isTagged(version))) return [rows];
  const stretches: { rows: KeyRow[]; join: VersionVector }[] = [];
  for (const row of rows) {
    let own = { rows: [row], join: joinOf([stretches.at(-1)?.join ?? {}, row.version]) };
    // Each join includes those before it. A row that has missed one is concurrent with that stretch.
    const isAfter = (join: VersionVector) => compareVersions(row.version, join) === 'after';
    for (let last = stretches.at(-1); last && !isAfter(last.join); last = stretches.at(-1)) {
      own = { rows: [...last.rows, ...own.rows], join: own.join };
      stretches.pop();
    }
    stretches.push(own);
  }
  return stretches.map((stretch) => stretch.rows);
}

/**
 * Newest first, with concurrent rows in one group. Timestamps cannot show that, so such rows stand alone.
 * @param versions newest first
 */
export function groupsOf(
  versions: readonly KeyVersion[],
  writes: readonly KeyWrite[],
): readonly (readonly KeyRow[])[] {
  const ages = Map.groupBy(rowsOf(versions, writes), ({ age }) => age);
  return [...ages.values()]
    .flatMap(stretchesOf)
    .toReversed()
    .flatMap((rows) => {
      if (rows.every(({ version }) => isTagged(version)))
        return rows.map((row) => [row]).toReversed();
      const accesses = rows.map((row, at): KeyAccess & { row: KeyRow } => ({
        row,
        version: row.version,
        name: '',
        run: `${at}`,
        operation: 'put',
      }));
      return keyStateOf(accesses).groups.map((group) => group.map(({ row }) => row).toReversed());
    });
}

export const REWRITTEN =
  'The server restarted or compacted its store here. Vectors above and below this line cannot be compared.';

/** Whether a restart or a compaction lies between a group and the one before it. */
export const isBeforeRewrite = (groups: readonly (readonly KeyRow[])[], at: number): boolean =>
  at > 0 && groups[at]?.[0]?.age !== groups[at - 1]?.[0]?.age;

const isStorage = (place: string): boolean => place.startsWith('s');

const STATES = {
  same: 'newest',
  before: 'behind',
  after: 'ahead',
  concurrent: 'has a part',
} as const;

/** With more places than this, caches that hold the same version share a row. */
const ROWS_MAX = 6;

export function holdersOf({ held, versions }: KeyHistory) {
  const stored = held.find(({ place }) => isStorage(place));
  const rows = Map.groupBy(
    held.toSorted((a, b) => a.place.localeCompare(b.place, 'en', { numeric: true })),
    ({ place, etag }) => (isStorage(place) || held.length <= ROWS_MAX ? place : etag),
  );
  return [...rows.values()].flatMap(([first, ...others]) => {
    if (first === undefined) return [];
    const { place, etag, version } = first;
    const ordering = compareVersions(version, stored?.version ?? version);
    const entry = versions.find((candidate) => candidate.etag === etag);
    const kind = isStorage(place) ? 'Store' : others.length > 0 ? 'Caches' : 'Cache';
    return {
      name: `${kind} ${[place, ...others.map((other) => other.place)].join(', ')}`,
      etag,
      version,
      entry,
      isStore: isStorage(place),
      isBehind: ordering === 'before',
      state: stored === undefined ? 'held' : STATES[ordering],
    };
  });
}

/** `66 of 99 updates were lost`; `undefined` if none is known to be. */
export function lostUpdatesText(updates: KeyHistory['updates']): string | undefined {
  if (updates === undefined || updates.lost === 0) return undefined;
  const { lost, total, incomplete } = updates;
  return `${incomplete === true ? 'At least ' : ''}${lost.toLocaleString('en')} of ${countText(total, 'update')} ${lost === 1 ? 'was' : 'were'} lost`;
}
