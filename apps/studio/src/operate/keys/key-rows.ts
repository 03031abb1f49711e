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

/** One value of the key. A sibling has one row, however many stored versions keep it. */
export interface KeyRow {
  /** Absent from before a restart or a compaction, which rewrite versions. */
  readonly version: VersionVector | undefined;
  readonly writer: string | undefined;
  readonly preview: string | undefined;
  readonly at: string;
  readonly by: Pick<KeyVersion, 'invocation' | 'dag' | 'function' | 'node' | 'seq'>;
  readonly write: KeyWrite | undefined;
  /** The first stored version that has it. Absent for a write that lost against a later timestamp. */
  readonly entry: KeyVersion | undefined;
}

/**
 * A restart or a compaction rewrites versions, so earlier ones would look concurrent with later ones.
 * Returns whether what was stored at a time can be compared with the newest version.
 */
function comparableIn(versions: readonly KeyVersion[]): (at: string) => boolean {
  const rewritten = versions.find(
    (older, at) => !coversVersion(versions[at - 1]?.version ?? older.version, older.version),
  );
  return (at) => rewritten === undefined || at > rewritten.at;
}

/**
 * Newest first, with concurrent rows in one group.
 * @param versions newest first
 */
export function groupsOf(
  versions: readonly KeyVersion[],
  writes: readonly KeyWrite[],
): readonly (readonly KeyRow[])[] {
  const isComparable = comparableIn(versions);
  const unstored = new Map(writes.map((write) => [identityOf(write.version), write]));
  const groups: KeyRow[][] = [];
  let before: KeyVersion | undefined;
  for (const entry of versions.toReversed()) {
    const identitiesIn = (keyVersion: KeyVersion | undefined) =>
      new Set(
        (keyVersion?.values ?? (keyVersion ? [keyVersion] : [])).map(({ version }) =>
          identityOf(version),
        ),
      );
    const [had, has] = [identitiesIn(before), identitiesIn(entry)];
    const added = entry.values?.filter(({ version }) => !had.has(identityOf(version))) ?? [];
    const isShown = isComparable(entry.at);
    for (const value of added.length > 0 ? added : [entry]) {
      const write = unstored.get(identityOf(value.version));
      unstored.delete(identityOf(value.version));
      const writer =
        'writer' in value
          ? value.writer
          : (writerAfter(value.version, [before?.version ?? {}]) ?? write?.worker);
      const version = isShown ? value.version : undefined;
      const row = {
        version,
        writer,
        preview: value.preview,
        at: entry.at,
        by: value,
        write,
        entry,
      };
      const last = groups.at(-1);
      const isBeside = last?.every((one) => one.version && has.has(identityOf(one.version)));
      if (last && isBeside === true && added.length > 0) last.unshift(row);
      else groups.push([row]);
    }
    before = entry;
  }
  const oldest = versions.at(-1)?.at ?? '';
  const losers = [...unstored.values()]
    .filter(({ at, version }) => at >= oldest && isComparable(at) && isTagged(version))
    .map((write): KeyRow[] => [
      {
        ...write,
        writer: write.worker,
        preview: write.preview,
        by: write,
        write,
        entry: undefined,
      },
    ]);
  return [...groups, ...losers]
    .toSorted((a, b) => (a[0]?.at ?? '').localeCompare(b[0]?.at ?? ''))
    .toReversed();
}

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
