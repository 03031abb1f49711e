/** The delay before a reconnection or a retry. */
import { backOffMs } from '@stormglass/core';

const RETRY_DELAY_MS_MIN = 250;
const RETRY_DELAY_MS_MAX = 8_000;

/**
 * Doubles with each failure. `jitter` (0 to 1) takes off up to a fifth, so that clients do not all
 * return at the same time.
 */
export function retryDelayMs(failures: number, jitter: number): number {
  const nominal = backOffMs(Math.max(0, failures - 1), RETRY_DELAY_MS_MIN, RETRY_DELAY_MS_MAX);
  return Math.round(nominal * (1 - jitter / 5));
}
