/** The backend's time in milliseconds, updated every `intervalMs` while `isTicking`. */
import { useEffect, useState } from 'react';
import { serverNowMs } from './server-clock.ts';

export function useNowMs(isTicking: boolean, intervalMs: number): number {
  const [nowMs, setNowMs] = useState(serverNowMs);
  useEffect(() => {
    if (!isTicking) return undefined;
    const tick = () => {
      setNowMs(serverNowMs());
    };
    const first = setTimeout(tick, 0);
    const timer = setInterval(tick, intervalMs);
    return () => {
      clearTimeout(first);
      clearInterval(timer);
    };
  }, [isTicking, intervalMs]);
  return nowMs;
}
