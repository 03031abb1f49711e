import { within } from '@stormglass/control';
import { nodeTimers } from '@stormglass/node';

/** People watch the traffic while a machine hangs, so no part of an answer waits longer than this. */
const WAIT_MS_MAX = 400;

/** Resolves with `undefined` if the work takes too long. The work continues. */
export const unlessSlow = <T>(work: Promise<T>): Promise<T | undefined> =>
  within(nodeTimers, WAIT_MS_MAX, work);
