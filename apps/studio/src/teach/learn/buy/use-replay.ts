/**
 * Replays each batch from its taps once it has ended. A tap counts on the wall when its mark has arrived,
 * and the stock is the store's again as soon as all have.
 */
import type { RoundState, Tap } from '@stormglass/contract';
import { useEffect, useState } from 'react';

const MOVING_MAX = 8;
/**
 * Beyond this many, the oldest taps arrive immediately, so that the wall never lags far behind the phones.
 */
const QUEUED_MAX = 16;
const START_INTERVAL_MS = 260;
export const TRIP_MS = 2_600;

const hasMotion = (): boolean =>
  !document.hidden && !matchMedia('(prefers-reduced-motion: reduce)').matches;
const endedIn = (taps: readonly Tap[]): number[] =>
  [...taps.keys()].filter((at) => taps[at]?.read !== undefined);

/** The round as far as the wall has shown it. */
export function withoutTaps(round: RoundState, pending: readonly number[]): RoundState {
  if (pending.length === 0) return round;
  const counts = { ...round.counts };
  const taps = (round.taps ?? []).map((tap, at): Tap => {
    if (!pending.includes(at)) return tap;
    counts[tap.status] -= 1;
    counts.waiting += 1;
    return { status: 'waiting', name: tap.name };
  });
  return {
    ...round,
    taps,
    counts,
    stock:
      round.stock === undefined ? undefined : round.stock + round.counts.counted - counts.counted,
  };
}

export function useReplay(round: RoundState) {
  const { taps = [] } = round;
  const [arrived, setArrived] = useState<ReadonlySet<number>>(() => new Set(endedIn(taps)));
  const [moving, setMoving] = useState<readonly number[]>([]);
  // In the order of their commits: the stock's chain, and each counted tap before those that it made lose.
  const unseen = endedIn(taps)
    .filter((at) => !arrived.has(at) && !moving.includes(at))
    .toSorted(
      (a, b) =>
        (taps[b]?.read ?? 0) - (taps[a]?.read ?? 0) ||
        Number(taps[a]?.status === 'lost') - Number(taps[b]?.status === 'lost'),
    );
  const queued = hasMotion() ? unseen.slice(-QUEUED_MAX) : [];
  if (queued.length < unseen.length)
    setArrived(new Set([...arrived, ...unseen.filter((at) => !queued.includes(at))]));
  const next = moving.length < MOVING_MAX ? queued[0] : undefined;
  useEffect(() => {
    if (next === undefined) return undefined;
    const timer = setTimeout(() => {
      setMoving((now) => [...now, next]);
      setTimeout(() => {
        setArrived((now) => new Set(now).add(next));
        setMoving((now) => now.filter((at) => at !== next));
      }, TRIP_MS);
    }, START_INTERVAL_MS);
    return () => clearTimeout(timer);
  }, [next]);
  return { shown: withoutTaps(round, [...queued, ...moving]), moving };
}
