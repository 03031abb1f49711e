import { useMemo } from 'react';

/** Keeps giving the same object while the value's JSON text stays, so that nothing is computed again. */
export function useSameJson<T>(value: T): T {
  const text = useMemo(() => JSON.stringify(value), [value]);
  // oxlint-disable-next-line react/exhaustive-deps -- the text stands for the value
  return useMemo(() => value, [text]);
}
