/**
 * The newest writes of a key, up to the states that the store and the caches hold, and who holds each.
 */
import {
  coversVersion,
  type TrafficJoin,
  type TrafficVersion,
  type VersionVector,
} from '@stormglass/contract';
import type { Key } from '@stormglass/core';
import type { BlockStore } from '../store/block-store.ts';
import { keyTerm } from '../store/block.ts';
import { type Commit, CommitReader } from '../marks/key-commits.ts';
import { commitsOfBlocks, verdictsOn } from '../marks/key-updates.ts';
import { newestJoinOf } from './newest-join.ts';

/** The newest writes that are listed although nobody holds them any more. */
const NEWEST_MAX = 4;
const LISTED_MAX = 12;
/** The search goes back until it has this many commits. A cache that is further behind shows its state. */
const COMMITS_TARGET = 40;
const BLOCKS_MAX = 60;

interface HeldState {
  readonly etag: string;
  readonly version: VersionVector;
  readonly preview?: string | undefined;
}

export interface KeyPlaces {
  readonly key: Key;
  readonly store?: HeldState | undefined;
  readonly caches: readonly (HeldState & { readonly worker: string })[];
  /** A run that is marked for a lost update. Its write is listed, beside the one that it missed. */
  readonly lostUpdateRun?: string | undefined;
}

/** The write that a put has missed may be logged a little after it. */
const LATER_BLOCKS = 2;

function recentCommits(
  reader: CommitReader,
  keyText: string,
  last = reader.store.newest,
): readonly Commit[] {
  const blocks: number[] = [];
  let count = 0;
  for (const block of reader.store
    .withTerm(keyTerm('change', keyText), reader.store.oldest, last)
    .take(BLOCKS_MAX)) {
    blocks.push(block);
    count += reader.commitsIn(block, keyText).commits.length;
    if (count >= COMMITS_TARGET) break;
  }
  return commitsOfBlocks(reader, keyText, blocks);
}

/**
 * The puts that lead without a gap to the stored state, and on to the newest that a cache has: the caches
 * were asked later. Beyond a gap lies an untraced write, or a restart after which versions begin again.
 */
function chainTo({ store, caches }: KeyPlaces, commits: readonly Commit[]): readonly Commit[] {
  const follows = (at: number): boolean => {
    const [before, commit] = [commits[at - 1], commits[at]];
    return commit?.operation === 'put' && before?.operation === 'put'
      ? commit.merge.replaces === before.merge.etag &&
          isSame(commit.merge.before, before.merge.after)
      : false;
  };
  const stored = commits.findLastIndex(({ merge }) => merge.etag === store?.etag);
  const commit = commits[stored];
  if (commit?.operation !== 'put' || !isSame(commit.merge.after, store?.version)) return [];
  let [first, last] = [stored, stored];
  while (follows(first)) first -= 1;
  for (let at = stored + 1; follows(at); at += 1) {
    const version = commits[at]?.version ?? {};
    if (caches.some((cache) => coversVersion(cache.version, version))) last = at;
  }
  return commits.slice(first, last + 1);
}

const isSame = (a: VersionVector = {}, b: VersionVector = {}): boolean =>
  coversVersion(a, b) && coversVersion(b, a);

/** The siblings of a state, or `undefined` if it has a write that is not in the chain. */
function siblingsIn(chain: readonly Commit[], state: HeldState): readonly Commit[] | undefined {
  const covered = chain.filter(({ version }) => coversVersion(state.version, version));
  // Two workers can issue the same timestamp, and then only the tags differ.
  const replaces = (other: Commit, commit: Commit): boolean =>
    other !== commit &&
    coversVersion(other.version, commit.version) &&
    (!coversVersion(commit.version, other.version) || other.etag === state.etag);
  const siblings = covered.filter((one) => !covered.some((other) => replaces(other, one)));
  const isWhole = Object.entries(state.version).every(([writer, count]) =>
    siblings.some(({ version }) => version[writer] === count),
  );
  return isWhole && siblings.length > 0 ? siblings : undefined;
}

/** The marked run's write and the one that it missed, oldest first, each with whether it is lost. */
function racingPairOf(reader: CommitReader, { key, lostUpdateRun }: KeyPlaces) {
  const { store } = reader;
  const ended = lostUpdateRun === undefined ? undefined : store.find(lostUpdateRun);
  if (ended === undefined) return [];
  const commits = recentCommits(
    reader,
    JSON.stringify(key),
    Math.min(store.newest, ended.block + LATER_BLOCKS),
  );
  const { missed, lost } = verdictsOn(commits);
  // Under heavy traffic, the newest commits of those blocks are of later runs, which race too.
  const marked =
    commits.findLast((commit) => commit.invocation === lostUpdateRun && missed.has(commit)) ??
    commits.findLast((commit) => missed.has(commit));
  return commits
    .filter(
      (commit) => marked !== undefined && (commit === marked || commit === missed.get(marked)),
    )
    .map((commit) => ({ commit, isLost: lost.has(commit) }));
}

function writeOf({ version, etag, preview, invocation, event, read }: Commit, isLost: boolean) {
  const write = {
    etag,
    invocation,
    worker: event?.worker,
    read: read && { preview: read.preview },
    ...(isLost && { lost: true }),
  };
  return { version, preview, write };
}

function versionsOf(
  reader: CommitReader,
  places: KeyPlaces,
  commits: readonly Commit[],
): TrafficVersion[] {
  const chain = chainTo(places, commits);
  const { lost } = verdictsOn(chain);
  const newest = chain.at(-1)?.merge;
  const store =
    newest === undefined
      ? places.store
      : { ...places.store, etag: newest.etag ?? '', version: newest.after };
  const holders = [...(store ? [{ ...store, worker: undefined }] : []), ...places.caches].map(
    (held) => ({ ...held, siblings: siblingsIn(chain, held) }),
  );
  const placesOf = (some: typeof holders) => ({
    stored: some.some(({ worker }) => worker === undefined),
    caches: some.flatMap(({ worker }) => worker ?? []),
  });
  const states = Map.groupBy(
    holders.filter(({ siblings }) => siblings === undefined),
    ({ version }) => JSON.stringify(version),
  );
  const writes = chain
    .flatMap((commit, at) => {
      const held = holders.filter(({ siblings }) => siblings?.includes(commit));
      if (held.length === 0 && at < chain.length - NEWEST_MAX) return [];
      return [{ ...writeOf(commit, lost.has(commit)), ...placesOf(held) }];
    })
    .slice(-LISTED_MAX);
  const racing = racingPairOf(reader, places)
    .map(({ commit, isLost }) => ({ ...writeOf(commit, isLost), stored: false, caches: [] }))
    .filter(
      (candidate) =>
        !writes.some(
          (listed) =>
            listed.write.invocation === candidate.write.invocation &&
            isSame(listed.version, candidate.version),
        ),
    );
  return [
    ...racing,
    ...Array.from(states.values(), (same) => ({
      version: same[0]?.version ?? {},
      preview: same.find(({ preview }) => preview !== undefined)?.preview,
      ...placesOf(same),
    })),
    ...writes,
  ];
}

/** In the order of `keys`. */
export function newestWritesOf(
  store: BlockStore,
  keys: readonly KeyPlaces[],
): readonly { readonly versions: TrafficVersion[]; readonly join: TrafficJoin | undefined }[] {
  const reader = new CommitReader(store);
  return keys.map((places) => {
    const keyText = JSON.stringify(places.key);
    const commits = recentCommits(reader, keyText);
    return {
      versions: versionsOf(reader, places, commits),
      join: newestJoinOf(reader, keyText, commits),
    };
  });
}
