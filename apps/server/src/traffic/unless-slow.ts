import { within } from '../event-log/within.ts';

/** People watch the traffic while a machine hangs, so no part of an answer waits longer than this. */
const WAIT_MS_MAX = 400;

/** Resolves with `undefined` if the work takes too long. The work goes on. */
export const unlessSlow = <T>(work: Promise<T>): Promise<T | undefined> =>
  within(WAIT_MS_MAX, work);
