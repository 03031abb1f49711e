import { useCallback, useLayoutEffect, useRef } from 'react';

/** An event handler for a memoised child: always the same function, which calls that of the last render. */
export function useLatestCallback<Values extends readonly unknown[]>(
  handle: (...values: Values) => void,
): (...values: Values) => void {
  const latest = useRef(handle);
  useLayoutEffect(() => {
    latest.current = handle;
  });
  return useCallback((...values) => latest.current(...values), []);
}
