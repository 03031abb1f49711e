/**
 * Judges the recorded updates of a key: which of them missed a write, and which were lost.
 */
import {
  type CommittedWrite,
  hasSeenWrite,
  isUpdate,
  judgeUpdates,
  type UpdateVerdicts,
} from '@stormglass/contract';
import type { InvocationId, Key } from '@stormglass/core';
import type { BlockStore } from '../store/block-store.ts';
import { keyTerm } from '../store/block.ts';
import { type Commit, CommitReader } from './key-commits.ts';
import { isSettled, LOGGED_LATE_MS } from './stale-reads.ts';
import { blocksOfRuns, RUN_MS_MAX, STALE_MS_MAX } from '../store/stored-events.ts';

/** @param commits those of one key, in the order of the log */
export function verdictsOn(commits: readonly Commit[]): UpdateVerdicts {
  const missed = new Map<CommittedWrite, CommittedWrite>();
  const lost = new Map<CommittedWrite, CommittedWrite>();
  // Versions compare only within one start of the server.
  for (const ofStart of Map.groupBy(commits, ({ epochMs }) => epochMs).values()) {
    const verdicts = judgeUpdates(ofStart);
    for (const commit of ofStart) {
      const [other, successor] = [verdicts.missed.get(commit), verdicts.lost.get(commit)];
      if (other !== undefined && !commit.isAbandoned) missed.set(commit, other);
      if (successor !== undefined) lost.set(commit, successor);
    }
  }
  return { missed, lost };
}

/** The commits of some blocks, in the order of the log. A request that was repeated late counts once. */
export function commitsOfBlocks(
  reader: CommitReader,
  keyText: string,
  blocks: Iterable<number>,
): Commit[] {
  const seen = new Set<string>();
  return [...blocks]
    .toSorted((a, b) => a - b)
    .flatMap((block) => reader.commitsIn(block, keyText).commits)
    .filter(({ invocation, event }) => {
      if (event === undefined) return true;
      const name = `${invocation} ${event.seq}`;
      return !seen.has(name) && seen.add(name);
    });
}

/** The blocks from `last` back to the writes that the updates have read, or to the oldest they could miss. */
function blocksBehind(
  reader: CommitReader,
  keyText: string,
  updates: readonly Commit[],
  last: number,
): Set<number> {
  const { store } = reader;
  const earliest = updates.reduce((min, { block }) => Math.min(min, block), Infinity);
  const sinceMs = updates.reduce(
    (min, update) => Math.min(min, update.startedAtMs ?? min),
    Infinity,
  );
  const first = Math.min(earliest, store.openAt(sinceMs - STALE_MS_MAX));
  const blocks = new Set<number>();
  let open = updates;
  for (const block of store.withTerm(keyTerm('change', keyText), first, last)) {
    if (block < earliest && open.length === 0) break;
    blocks.add(block);
    const [oldest] = reader.commitsIn(block, keyText).commits;
    if (oldest === undefined || block > earliest) continue;
    const state = { version: oldest.merge.after, etag: oldest.merge.etag };
    open = open.filter(({ read }) => read !== undefined && !hasSeenWrite(read, state));
  }
  return blocks;
}

export interface MissedWrites {
  /** By marked update, the newest write that it missed. */
  readonly missed: ReadonlyMap<CommittedWrite, CommittedWrite>;
  /** No write that is still to come can change the verdict. */
  readonly isFinal: boolean;
}

/** Judges some commits of one key against the writes around them. */
export function missedBy(
  reader: CommitReader,
  keyText: string,
  commits: readonly Commit[],
): MissedWrites {
  const { store } = reader;
  const updates = commits.filter(isUpdate);
  const haveEnded = commits.every(
    (commit) => commit.invocation === undefined || commit.program !== undefined,
  );
  if (updates.length === 0) return { missed: new Map(), isFinal: haveEnded };
  const lastUs = updates.reduce((max, { timeUs }) => Math.max(max, timeUs), 0);
  const last = updates.reduce(
    (max, { block }) => Math.max(max, block),
    store.openAt(lastUs / 1_000 + LOGGED_LATE_MS),
  );
  const blocks = blocksBehind(reader, keyText, updates, last);
  // Under last-writer-wins, a slow run's write counts from its put, however late it commits.
  const found = Array.from(blocks, (block) => reader.commitsIn(block, keyText));
  const committed = new Set(
    found.flatMap((one) => one.commits.map(({ invocation }) => invocation)),
  );
  const slow = new Set(found.flatMap(({ writers }) => writers)).difference(committed);
  const ended = [...slow].flatMap((id) => reader.runOf(id) ?? []);
  const lateBlocks = blocksOfRuns(store, ended).filter((block) => block > last);
  const { missed } = verdictsOn(commitsOfBlocks(reader, keyText, [...blocks, ...lateBlocks]));
  const mayCommit = ended.length < slow.size && Date.now() - lastUs / 1_000 < RUN_MS_MAX;
  return { missed, isFinal: haveEnded && !mayCommit && isSettled({ timeUs: lastUs }) };
}

export interface KeyUpdate {
  readonly invocation: InvocationId;
  /** The id of the run's DAG or function. */
  readonly program: string;
  readonly code: Commit['code'];
  readonly node: string | undefined;
  /** When it was committed, in milliseconds since 1970. */
  readonly atMs: number;
  /** The key's value does not descend from it. */
  readonly isLost: boolean;
  /** It missed a write, so its run has the mark. */
  readonly isMarked: boolean;
  /** The update that took the place of a lost one. */
  lostTo?: KeyUpdate | undefined;
}

export interface KeyUpdates {
  /** Oldest first. */
  readonly updates: readonly KeyUpdate[];
  /** All commits of the period, oldest first. */
  readonly commits: readonly Commit[];
  /** The search ended early or events are missing, so more updates may have been lost. */
  readonly incomplete: boolean;
}

/** The updates of a key by all runs from `fromMs` on. A search that is late leaves out the oldest. */
export function updatesOfKey(
  store: BlockStore,
  key: Key,
  { fromMs, isLate }: { readonly fromMs: number; readonly isLate: () => boolean },
  reader = new CommitReader(store),
): KeyUpdates {
  const keyText = JSON.stringify(key);
  const first = Math.max(store.oldest, store.openAt(fromMs - LOGGED_LATE_MS));
  const blocks: number[] = [];
  let isCut = false;
  for (const block of store.withTerm(keyTerm('change', keyText), first)) {
    isCut = blocks.length > 0 && isLate();
    if (isCut) break;
    reader.commitsIn(block, keyText);
    blocks.push(block);
  }
  const commits = commitsOfBlocks(reader, keyText, blocks);
  const { missed, lost } = verdictsOn(commits);
  const inPeriod = commits.filter(({ timeUs }) => timeUs >= fromMs * 1_000);
  const updates = new Map<CommittedWrite | undefined, KeyUpdate>();
  for (const commit of inPeriod) {
    const { invocation, program, code, event, timeUs } = commit;
    if (!isUpdate(commit) || invocation === undefined || program === undefined) continue;
    const verdict = { isLost: lost.has(commit), isMarked: missed.has(commit) };
    updates.set(commit, {
      invocation,
      program,
      code,
      node: event?.node,
      atMs: timeUs / 1_000,
      ...verdict,
    });
  }
  for (const [commit, successor] of lost) {
    const update = updates.get(commit);
    if (update !== undefined) update.lostTo = updates.get(successor);
  }
  return {
    updates: [...updates.values()],
    commits: inPeriod,
    incomplete: isCut || inPeriod.some(({ isIncomplete }) => isIncomplete),
  };
}
