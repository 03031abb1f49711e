/**
 * Lost updates within a run: where the last writer wins, a write on one branch replaces that of another
 * branch without having seen it.
 */
import { isCausal } from '@stormglass/core';
import { callOf } from './causes.ts';
import { causalPastOf } from './happened-before.ts';
import type { Moment } from './steps.ts';
import { coversVersion } from '../values/version-vector.ts';

export interface Loss {
  readonly winner: Moment;
  readonly losers: readonly Moment[];
}

/** The losses, keyed by the first read or merge at which the competing writes meet. */
export function lossesOf(moments: readonly Moment[]): ReadonlyMap<Moment, Loss> {
  const losses = new Map<Moment, Loss>();
  const firstOfCall = new Map<string | undefined, Moment>();
  // Memoized by a call's first moment: its upstream calls change only when a callee returns.
  const causalPasts = new Map<Moment, ReadonlySet<Moment>>();
  const upstreamOf = (moment: Moment): ReadonlySet<Moment> => {
    if (moment.record.kind === 'storage.merged') return new Set(moment.causes);
    const first = firstOfCall.get(callOf(moment.record)) ?? moment;
    const ancestors = causalPasts.get(first) ?? causalPastOf(first);
    causalPasts.set(first, ancestors);
    return ancestors;
  };
  /** By key, the writes that no later one has seen. */
  const rivals = new Map<string, readonly Moment[]>();
  for (const moment of moments.filter(({ isOwn, isDropped }) => isOwn && !isDropped)) {
    const { record, key, version = {} } = moment;
    if (record.kind === 'invocation.started') {
      if (isCausal(record.consistency)) break;
      rivals.clear();
    }
    const call = callOf(record);
    const isJoin =
      record.kind === 'function.started' ||
      moment.causes.some((cause) => cause.record.kind === 'function.finished');
    if (isJoin || !firstOfCall.has(call)) firstOfCall.set(call, moment);
    if (key === undefined) continue;
    const writes = rivals.get(key) ?? [];
    const isSeen = (write: Moment) =>
      callOf(write.record) === call || upstreamOf(moment).has(write);
    if (record.kind === 'cache.write') {
      if (record.operation !== 'merge')
        rivals.set(key, [...writes.filter((write) => !isSeen(write)), moment]);
    } else if (writes.length > 1) {
      const met = writes.filter(isSeen);
      const winner = met.find((write) => coversVersion(write.version ?? {}, version));
      const losers = met.filter((write) => write !== winner);
      if (winner === undefined || losers.length === 0) continue;
      losses.set(moment, { winner, losers });
      rivals.set(
        key,
        writes.filter((write) => !losers.includes(write)),
      );
    }
  }
  return losses;
}
