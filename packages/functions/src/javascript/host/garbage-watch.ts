/**
 * Has V8 collect the strings that have come out of isolates. They lie outside its heap and do not count
 * towards its next collection, so calls that pass large values on would leave gigabytes of garbage.
 */
import { getHeapStatistics } from 'node:v8';
import { measureMemory } from 'node:vm';

const INTERVAL_MS = 250;
/** Growth beyond the least size since the last collection at which the next one begins. */
const GROWTH_BYTES_MAX = 128 * 2 ** 20;

const externalBytes = (): number => getHeapStatistics().external_memory;

/** Watches until the returned function is called. */
export function startGarbageWatch(): () => void {
  let leastBytes = externalBytes();
  const timer = setInterval(() => {
    const bytes = externalBytes();
    leastBytes = Math.min(leastBytes, bytes);
    if (bytes - leastBytes <= GROWTH_BYTES_MAX) return;
    leastBytes = bytes;
    // A measurement is the only way to ask for an incremental collection.
    measureMemory({ execution: 'eager' }).catch(() => undefined);
  }, INTERVAL_MS).unref();
  return () => clearInterval(timer);
}
