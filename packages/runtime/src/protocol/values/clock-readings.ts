/**
 * The readings that calls have taken from the clock, so that a restart can give them the same times
 * (docs/internals/runs.md#time-and-randomness).
 */
import * as z from 'zod';

/** In order: a time in milliseconds since 1970, and how many readings in a row gave it. */
export const clockReadings = z.array(z.tuple([z.number(), z.number()]).readonly()).readonly();
export type ClockReadings = z.infer<typeof clockReadings>;

/** By the call's name, which includes its tries. */
export const callClocks = z.map(z.string(), clockReadings);
export type CallClocks = z.infer<typeof callClocks>;

const countOf = (readings: ClockReadings = []): number =>
  readings.reduce((sum, [, count]) => sum + count, 0);

/** Adds to `all`. A call's readings only grow, but messages may overtake each other. */
export function addClocks(all: CallClocks, more: CallClocks | undefined): CallClocks {
  for (const [call, readings] of more ?? [])
    if (countOf(readings) >= countOf(all.get(call))) all.set(call, readings);
  return all;
}
