/** Slows a value that changes every second, so that it can be read. */
import { useEffect, useRef, useState } from 'react';

/**
 * The value, changing at most once in `intervalMs` and never while it is held.
 * @param subject what the value is about. A new subject shows its value immediately
 */
export function useCalm<Value>(value: Value, subject: string, intervalMs: number, isHeld: boolean) {
  const [shown, setShown] = useState({ value, subject });
  const changedAtMs = useRef(0);
  useEffect(() => {
    changedAtMs.current = performance.now();
  }, [shown]);
  useEffect(() => {
    if (isHeld || value === shown.value) return undefined;
    const leftMs = changedAtMs.current + intervalMs - performance.now();
    const timer = setTimeout(() => setShown({ value, subject }), leftMs);
    return () => clearTimeout(timer);
  }, [value, subject, shown, intervalMs, isHeld]);
  if (shown.subject === subject) return shown.value;
  setShown({ value, subject });
  return value;
}
