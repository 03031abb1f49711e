/** Holds the stage at the event before, while the messages of the next one travel. */
import { useEffect, useState } from 'react';
import { motionMs } from '../../../base/design/motion.ts';
import { eventAfter, travelMsOf, tripAt } from './playback.ts';
import type { Scene } from './scene.ts';

/** Only a step forward by one event travels. A jump, a step back or a new scene shows without a delay. */
export function useTravel(scene: Scene, side: number) {
  const { rows, event } = scene;
  const [shown, setShown] = useState<{ rows: Scene['rows']; event: number; from?: number }>(scene);
  let current = shown;
  if (shown.rows !== rows || shown.event !== event) {
    const isNext =
      shown.rows === rows &&
      event > shown.event &&
      (event === shown.event + 1 || event === eventAfter(scene, shown.event));
    current = { rows, event, ...(isNext && { from: shown.event }) };
    setShown(current);
  }
  const trip = current.from === undefined ? undefined : tripAt(scene, event, side);
  const durationMs = current.from === undefined ? 0 : motionMs(travelMsOf(scene, event, side));
  useEffect(() => {
    if (durationMs === 0) return undefined;
    const timer = setTimeout(() => setShown({ rows, event }), durationMs);
    return () => clearTimeout(timer);
  }, [durationMs, rows, event]);
  return durationMs === 0 ? { scene } : { scene: { ...scene, event: current.from ?? event }, trip };
}
