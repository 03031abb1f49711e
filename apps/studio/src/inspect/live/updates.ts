/** The updates in a DAG's traffic: the worst loss, or the finding that there was none. Pure. */
import type { DagTraffic, TrafficKey } from '@stormglass/contract';
import { type Counted, mostOf } from './figures.ts';

export interface Loss {
  readonly key: string;
  readonly count: number;
  /** Absent for a key that is too seldom read to be listed. Only the nodes tell of those. */
  readonly listed: TrafficKey | undefined;
  /** The node whose puts lost the most. */
  readonly node: string | undefined;
}

export function worstLossOf(traffic: DagTraffic | undefined): Loss | undefined {
  const { keys = [], nodes = [] } = traffic ?? {};
  const listed = mostOf(keys, ({ lostUpdates }) => lostUpdates);
  const losses = nodes.flatMap(({ id, lostUpdates = [] }) =>
    lostUpdates.map((update) => ({ ...update, id })),
  );
  const totals = Array.from(
    Map.groupBy(losses, ({ key }) => key),
    ([key, ofKey]) => ({ key, count: ofKey.reduce((sum, { updates }) => sum + updates, 0) }),
  );
  const worst = listed
    ? { key: listed.key, count: listed.lostUpdates }
    : mostOf(totals, ({ count }) => count);
  if (worst === undefined) return undefined;
  const node = mostOf(losses, ({ key, updates }) => (key === worst.key ? updates : 0))?.id;
  return { ...worst, listed, node };
}

export function isAllJudged(traffic: DagTraffic): boolean {
  const {
    runs,
    judged,
    untraced,
    keys,
    series,
    since = '',
    truncated = 0,
    silentMachines = [],
  } = traffic;
  return (
    judged === runs &&
    untraced + truncated + silentMachines.length === 0 &&
    !keys.some(({ incomplete }) => incomplete) &&
    !series.some(({ at, incomplete }) => incomplete === true && at >= since)
  );
}

/** The changes of one key, of which none was seen to be lost. */
export interface Kept {
  readonly key: string;
  readonly count: number;
  readonly noun: 'update' | 'merge';
  /** Why that proves nothing. Absent if it does. */
  readonly doubt: 'failed' | 'unjudged' | 'behind' | 'no-overlap' | 'other-key' | undefined;
}

/**
 * @param about the key that lost updates. Only its own changes show a repair: nothing tells whether another
 *   key has taken its place, or the update was simply removed.
 */
export function keptOf(traffic: Counted, about?: string): Kept | undefined {
  const { keys, failed } = traffic;
  const own = keys.find(({ key, updates, merges = 0 }) => key === about && updates + merges > 0);
  const mostUpdated = mostOf(keys, ({ updates }) => updates);
  const mostMerged = mostOf(keys, ({ merges }) => merges);
  const changed =
    about === undefined ? (mostUpdated ?? mostMerged) : (own ?? mostMerged ?? mostUpdated);
  if (changed === undefined || worstLossOf(traffic) !== undefined) return undefined;
  const { key, updates, merges = 0, overlapping = 0 } = changed;
  const counted =
    updates > 0
      ? ({ count: updates, noun: 'update' } as const)
      : ({ count: merges, noun: 'merge' } as const);
  if (about !== undefined && key !== about) return { key, ...counted, doubt: 'other-key' };
  if (failed > 0) return { key, ...counted, doubt: 'failed' };
  if (traffic.isBehind === true) return { key, ...counted, doubt: 'behind' };
  if (!isAllJudged(traffic)) return { key, ...counted, doubt: 'unjudged' };
  return { key, ...counted, doubt: overlapping > 0 ? undefined : 'no-overlap' };
}
