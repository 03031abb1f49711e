/**
 * A history as if the failed calls of flows had never written. Whoever has then seen such a write, or depends
 * on it, breaks the ordinary rules. The calls' ends come from the function host, not from the product.
 */
import { type Key, parseCallAddress } from '@stormglass/core';
import type { HistoryEntry, SimHistory } from '../history/history.ts';
import { isFlowRun } from '../schedule/tries.ts';
import { sessionName } from './returned-values.ts';

/** One call, from its start to that of its retry: a request that was in flight is answered after its end. */
interface OpenCall {
  readonly written: Set<Key>;
  /** Its writes, and its reads of them. */
  readonly entries: HistoryEntry[];
  hasFailed: boolean;
}

/** Drawn flows do not flush. */
export function withoutDroppedWrites(history: SimHistory): SimHistory {
  const latest = new Map<string, OpenCall>();
  const calls: OpenCall[] = [];
  for (const entry of history) {
    const site =
      'call' in entry && entry.call !== undefined
        ? parseCallAddress(entry.call)
        : 'node' in entry && entry;
    if (!site || !('attempt' in site) || !isFlowRun(site.invocation)) continue;
    if (entry.kind === 'called') {
      const begun: OpenCall = { written: new Set(), entries: [], hasFailed: false };
      latest.set(sessionName(site), begun);
      calls.push(begun);
    }
    const call = latest.get(sessionName(site));
    if (call === undefined) continue;
    if (entry.kind === 'ended') call.hasFailed = entry.outcome.status === 'failed';
    if (entry.kind === 'write' || entry.kind === 'write-result') call.written.add(entry.key);
    const keys = entry.kind === 'seen' ? entry.keys : 'key' in entry ? [entry.key] : [];
    if (keys.some((key) => key !== undefined && call.written.has(key))) call.entries.push(entry);
  }
  const dropped = new Set(calls.flatMap(({ hasFailed, entries }) => (hasFailed ? entries : [])));
  if (dropped.size === 0) return history;
  return history.flatMap((entry) => (dropped.has(entry) ? remainderOf(entry) : [entry]));
}

/** A later put replaces the siblings that were read beside a dropped put. */
export function remainderOf(entry: HistoryEntry): readonly HistoryEntry[] {
  if (entry.kind !== 'get-result') return [];
  const { atUs, invocation, attempt, node, key, capsule, beneath: version } = entry;
  if (version === undefined || capsule === 'absent' || capsule.kind !== 'register') return [];
  return [{ kind: 'read-beneath', atUs, invocation, attempt, node, key, version }];
}
