/**
 * The failures that have taken an error edge. They travel with the edge triggers to the sinks, because only
 * the scheduler learns from every branch whether a handler has run.
 */
import * as z from 'zod';
import type { Failure, NodeId } from '@stormglass/core';
import { failure } from './failure.ts';

/** Keyed by the failed node. A failure is `handled` once a node runs at the end of one of its taken edges. */
export type CaughtFailures = ReadonlyMap<NodeId, Failure | 'handled'>;

export const caughtFailures: z.ZodType<CaughtFailures> = z.map(
  z.string(),
  z.union([z.literal('handled'), failure]),
);

export function joinCaught(
  a: CaughtFailures | undefined,
  b: CaughtFailures | undefined,
): CaughtFailures | undefined {
  if (a === undefined || b === undefined || a === b) return a ?? b;
  const joined = new Map(a);
  for (const [node, caught] of b) if (joined.get(node) !== 'handled') joined.set(node, caught);
  return joined;
}

export const firstUnhandled = (caught: CaughtFailures | undefined): Failure | undefined =>
  caught?.values().find((one) => one !== 'handled');
