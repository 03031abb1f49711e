/**
 * How long something has been running, microseconds; stands still when the connection is lost, because
 * then nobody knows whether it still runs.
 */
import { isCurrent } from '@stormglass/client';
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { useBackend } from './backend.ts';

const TICK_MS = 100;

/** `startedAt` in microseconds since the cluster started; `undefined` while nothing runs. */
export function useRunningDuration(startedAt: number | undefined): number | undefined {
  const backend = useBackend();
  const isTicking = useStore(backend.connection, isCurrent) && startedAt !== undefined;
  const [nowUs, setNowUs] = useState<number | undefined>(undefined);
  useEffect(() => {
    if (!isTicking) return undefined;
    const tick = () => {
      const { epochMs, offsetMs } = backend.clock.getState();
      if (epochMs !== undefined) setNowUs((performance.now() + offsetMs - epochMs) * 1_000);
    };
    tick();
    const timer = setInterval(tick, TICK_MS);
    return () => {
      clearInterval(timer);
    };
  }, [backend, isTicking]);
  if (startedAt === undefined || nowUs === undefined) return undefined;
  return Math.max(0, nowUs - startedAt);
}
