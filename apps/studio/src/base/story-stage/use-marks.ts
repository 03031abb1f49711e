/** Moves the mark of a trip between a function and its cache. */
import type { SampledEvent } from '@stormglass/contract';
import { useEffect, useRef } from 'react';
import { MarkPlayer } from '../dag-picture/mark-player.ts';
import type { StageTrip } from './stage-frame.ts';

/** The ref is for the element around the functions and caches. It has no store, so no mark goes there. */
export function useMarks(trip: StageTrip | undefined) {
  const ref = useRef<HTMLDivElement>(null);
  const { id, access } = trip ?? {};
  const { card, worker, kind } = access ?? {};
  useEffect(() => {
    if (!ref.current || id === undefined || !card || !worker || !kind) return undefined;
    const place = { seq: 0, node: card, worker, key: '' };
    const event: SampledEvent =
      kind === 'write'
        ? { ...place, kind: 'cache.write' }
        : { ...place, kind: 'cache.read', outcome: kind };
    const player = new MarkPlayer(ref.current);
    player.play([{ at: '', traced: 1, runs: [{ invocation: id, events: [event] }] }]);
    return () => player.stop();
  }, [id, card, worker, kind]);
  return ref;
}
