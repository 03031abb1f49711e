/**
 * A round in which the class buys, as one person may see it, over HTTP and on the live stream.
 */
import { allLevels } from '@stormglass/core';
import * as z from 'zod';
import { route } from '../http/route.ts';
import { versionVector } from '../values/version-vector.ts';

const tapStatus = z.enum(['waiting', 'counted', 'lost', 'unjudged', 'failed']);

/** One person's order of a tea. */
export const tap = z.object({
  /**
   * `counted`: the stock descends from the run's put. `lost`: it does not. `unjudged`: the run succeeded, but
   * no trace shows its update. A later run can still turn `counted` into `lost`, and back.
   */
  status: tapStatus,
  /** Only for Present, and only while the person is in the class. */
  name: z.string().optional(),
  /** The run in the class space, once it has ended. */
  invocation: z.string().optional(),
  attempts: z.number().optional(),
  /** Why it failed. */
  detail: z.string().optional(),
  /** The stock that the run read, and the one that it put. */
  read: z.number().optional(),
  wrote: z.number().optional(),
  /** The versions of that read and of that put. */
  readVersion: versionVector.optional(),
  version: versionVector.optional(),
  /** The worker that made the put, and whether its cache had the stock. */
  worker: z.string().optional(),
  isHit: z.boolean().optional(),
  /** How often the store refused the run's commit, because another run had the stock. */
  conflicts: z.number().optional(),
  /** No other tap came in time, so the run started by itself. */
  isAlone: z.boolean().optional(),
});
export type Tap = z.infer<typeof tap>;

export const roundState = z.object({
  /** Counts from 1. */
  round: z.number(),
  status: z.enum(['open', 'closed']),
  /** The DAG in the class space, and the key of its stock. */
  dag: z.string(),
  key: z.string(),
  consistency: z.enum(allLevels),
  repair: z.string().optional(),
  stockBefore: z.number(),
  /** The store's value after the last runs that have ended. Absent if that was no number, or is unknown. */
  stock: z.number().optional(),
  /** The number of taps, by status. */
  counts: z.record(tapStatus, z.number()),
  mine: tap.optional(),
  /** How many other taps read the same stock as `mine`, and two of them, a counted one first. */
  otherCount: z.number().optional(),
  others: z.array(tap).optional(),
  /** For Present: all taps, in the order of their arrival. */
  taps: z.array(tap).optional(),
  /** For Present: the node that put the stock, and the lines at which its function read and wrote it. */
  code: z
    .object({
      node: z.string(),
      lines: z.array(z.object({ line: z.number(), text: z.string(), writes: z.boolean() })),
    })
    .optional(),
});
export type RoundState = z.infer<typeof roundState>;

export const roundsState = z.object({
  number: z.number(),
  /** The newest round, and the one before it. */
  current: roundState.optional(),
  before: roundState.optional(),
});
export type RoundsState = z.infer<typeof roundsState>;

export const getRoundRoute = route('GET', '/class/rounds/{id}', roundState);
