/**
 * A handler that keeps its identity and calls the newest function. Controls cost more to render than
 * the lanes do, and with this they need not render at every step.
 */
import { useCallback, useLayoutEffect, useRef } from 'react';

export function useStable<Args extends unknown[], Result>(handler: (...args: Args) => Result) {
  const newest = useRef(handler);
  useLayoutEffect(() => {
    newest.current = handler;
  });
  return useCallback((...args: Args) => newest.current(...args), []);
}
