/**
 * The runs that are marked for a lost update.
 */
import {
  committedWritesOf,
  type EventRecord,
  judgeUpdates,
  type RunMarks,
} from '@stormglass/contract';
import type { InvocationId, Key } from '@stormglass/core';
import type { Commit, CommitReader } from './key-commits.ts';
import { missedBy } from './key-updates.ts';

export type LostUpdateMark = NonNullable<RunMarks['lost-update']>[number];

export interface LostUpdateMarks {
  readonly byRun: ReadonlyMap<InvocationId, readonly LostUpdateMark[]>;
  /** The marked runs, by the block of their commit. */
  readonly byBlock: ReadonlyMap<number, readonly InvocationId[]>;
  /** The runs whose marks may still change. */
  readonly open: ReadonlySet<InvocationId | undefined>;
}

function addTo<K, V>(lists: Map<K, V[]>, key: K, values: readonly V[]): void {
  const list = lists.get(key) ?? [];
  for (const value of values) list.push(value);
  lists.set(key, list);
}

/** Judges the commits in these blocks: those of the given runs, or all. */
export function lostUpdatesIn(
  reader: CommitReader,
  blocks: Iterable<number>,
  runs?: ReadonlySet<InvocationId | undefined>,
): LostUpdateMarks {
  const byKey = new Map<string, Commit[]>();
  for (const block of blocks) {
    for (const keyText of reader.mergedKeysIn(block, runs)) {
      const { commits } = reader.commitsIn(block, keyText);
      const wanted = commits.filter(({ invocation }) => runs?.has(invocation) ?? true);
      addTo(byKey, keyText, wanted);
    }
  }
  const byRun = new Map<InvocationId, LostUpdateMark[]>();
  const byBlock = new Map<number, InvocationId[]>();
  const open = new Set<InvocationId | undefined>();
  for (const [keyText, commits] of byKey) {
    const key: Key = JSON.parse(keyText);
    for (const near of nearOneAnother(commits)) {
      const { missed, isFinal } = missedBy(reader, keyText, near);
      for (const commit of near) {
        const { invocation, block } = commit;
        if (!isFinal) open.add(invocation);
        const other = missed.get(commit);
        if (other === undefined || invocation === undefined) continue;
        addTo(byRun, invocation, [{ key, other: other.invocation }]);
        addTo(byBlock, block, [invocation]);
      }
    }
  }
  return { byRun, byBlock, open };
}

const STRETCH_US = 10_000_000;

/** Commits that are far apart are judged apart, so that the blocks between them stay unread. */
const nearOneAnother = (commits: readonly Commit[]) =>
  Map.groupBy(commits, ({ timeUs }) => Math.floor(timeUs / STRETCH_US)).values();

/** @param events the trace of a run that succeeded, with the events of other runs */
export function lostUpdatesOfTrace(
  id: InvocationId,
  events: readonly EventRecord[],
): readonly LostUpdateMark[] {
  const finished = events.find(
    (event) => event.kind === 'invocation.finished' && event.invocation === id,
  );
  if (finished?.kind !== 'invocation.finished' || finished.status !== 'succeeded') return [];
  return [...committedWritesOf(events.toSorted((a, b) => a.at - b.at))].flatMap(([key, writes]) =>
    [...judgeUpdates(writes).missed]
      .filter(([put]) => put.invocation === id && put.event?.attempt === finished.attempts)
      .map(([, other]) => ({ key, other: other.invocation })),
  );
}
