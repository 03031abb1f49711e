/**
 * The in-memory server for this package's tests. Its functions are scripted, and its roles' clock does not
 * advance.
 */
import type { FunctionHost, Random } from '@stormglass/runtime';
import type { Catalog } from '../catalog/catalog.ts';
import type { MemoryServerOptions } from '../memory/memory-server.ts';
import { ManualClock } from './manual-clock.ts';

/** A host that runs `start` for every function. */
export const hostOf = (start: FunctionHost['start']): FunctionHost => ({
  start,
  cancel: () => undefined,
  pinnedFunctions: () => [],
  close: () => undefined,
});

/** Registers a function with dummy source. The test's host decides what it does. */
export function putFunction(catalog: Catalog, name: string, parameters: readonly string[] = []) {
  const source = 'export default () => 1';
  return catalog.putFunction({
    ...{ name, source, language: 'javascript', javascript: source },
    parameters: parameters.map((parameter) => ({ name: parameter, required: true })),
    ...{ timeoutMs: 60_000, memoryMb: 8 },
  });
}

let drawn = 0;
/** The golden ratio spreads the draws evenly, and never repeats one. */
const random: Random = {
  next: () => (drawn = (drawn + 0.618_033_988_749_895) % 1),
  fork: () => random,
};

/** Each function returns 1. */
export const testOptions = (): MemoryServerOptions => ({
  clock: new ManualClock(),
  host: hostOf((_call, listener) => listener.finished({ status: 'returned', value: '1' })),
  random,
});
