/**
 * Measures cost by counting map operations, which unlike time is deterministic.
 */
import { vi } from 'vitest';

/** Counts the map insertions during `act`, including those that copy a map. */
export function entriesSet(act: () => void): number {
  const set = vi.spyOn(Map.prototype, 'set');
  try {
    act();
    return set.mock.calls.length;
  } finally {
    set.mockRestore();
  }
}

/** Counts the map lookups during `act`. */
export function entriesLookedUp(act: () => void): number {
  const get = vi.spyOn(Map.prototype, 'get');
  try {
    act();
    return get.mock.calls.length;
  } finally {
    get.mockRestore();
  }
}
