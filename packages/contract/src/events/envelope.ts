/**
 * Fields that several kinds of event share. The event log adds `seq` and `at`.
 */
import * as z from 'zod';

/** Counts the segments of a run that waits. Absent in the first, so it begins with 2. */
export const segment = z.number().optional();

/** Fields of an event that belongs to one attempt of an invocation. */
export const ofInvocation = {
  invocation: z.string(),
  segment,
  /** Counts from 1 in each segment. */
  attempt: z.number(),
};

/** Fields of an event that happened while a node ran, or on behalf of it. */
export const ofNode = {
  ...ofInvocation,
  node: z.string().optional(),
  worker: z.string(),
  executor: z.string().optional(),
};

/**
 * The line of a call of `cloud` or `fetch` in the function's source, from 1. Absent if it is unknown, as for a
 * call in another file.
 */
export const line = z.number().optional();

/**
 * The place of a record in the log: `seq` is dense and grows; `at` is microseconds since the
 * cluster started.
 */
export const envelope = { seq: z.number(), at: z.number() };
