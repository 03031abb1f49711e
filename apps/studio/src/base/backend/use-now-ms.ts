/** The backend's time in milliseconds, updated every `intervalMs` while `isTicking`. */
import { useEffect, useState } from 'react';
import { nowOf, useBackend } from './backend.ts';

export function useNowMs(isTicking: boolean, intervalMs: number): number {
  const backend = useBackend();
  const [nowMs, setNowMs] = useState(() => nowOf(backend).getTime());
  useEffect(() => {
    if (!isTicking) return undefined;
    const tick = () => {
      setNowMs(nowOf(backend).getTime());
    };
    const first = setTimeout(tick, 0);
    const timer = setInterval(tick, intervalMs);
    return () => {
      clearTimeout(first);
      clearInterval(timer);
    };
  }, [backend, isTicking, intervalMs]);
  return nowMs;
}
