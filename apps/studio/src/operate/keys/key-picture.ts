/** The writes and the holders that the picture on a key's page shows, from its history. Pure. */
import {
  compareVersions,
  coversVersion,
  type KeyHistory,
  type KeyWrite,
} from '@stormglass/contract';
import { isTagged } from '../../base/clock-glyph/version-graph.ts';
import { countText } from '../../base/text/format-amount.ts';

/** A write of the history, or a version that is known only because it was read or is stored. */
export interface KeyCard extends Pick<KeyWrite, 'version' | 'preview'> {
  readonly id: string;
  readonly writer?: string | undefined;
  readonly write?: KeyWrite;
}

/**
 * A restart or a compaction rewrites versions, so earlier ones would look concurrent with later ones.
 * Returns whether what was stored at a time can be compared with the newest version.
 */
export function comparableIn(versions: KeyHistory['versions']): (at: string) => boolean {
  const rewritten = versions.find(
    (older, at) => !coversVersion(versions[at - 1]?.version ?? older.version, older.version),
  );
  return (at) => rewritten === undefined || at > rewritten.at;
}

/** Oldest first. */
export function cardsOf(history: KeyHistory): readonly KeyCard[] {
  const isComparable = comparableIn(history.versions);
  const writes = (history.writes ?? []).filter(({ at }) => isComparable(at)).toReversed();
  const cards: KeyCard[] = writes.map((write) => ({
    id: write.etag,
    version: write.version,
    preview: write.preview,
    write,
  }));
  const [newest] = history.versions;
  const unwritten: readonly Omit<KeyCard, 'id'>[] = [
    ...writes.flatMap(({ read }) => (read?.etag === undefined ? [] : read)),
    ...(newest?.values ?? (newest === undefined || newest.siblings === 0 ? [] : [newest])),
  ];
  for (const { version, writer, preview } of unwritten) {
    const isKnown = cards.some((card) =>
      isTagged(version) || isTagged(card.version)
        ? compareVersions(version, card.version) === 'same'
        : coversVersion(version, card.version),
    );
    if (!isKnown) cards.unshift({ id: JSON.stringify(version), version, writer, preview });
  }
  return cards;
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
    const entry = versions.find((one) => one.etag === etag);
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
