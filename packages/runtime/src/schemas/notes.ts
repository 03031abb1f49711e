/**
 * The schemas of notes (outbox entries) and of watches, for messages and stored records.
 */
import * as z from 'zod';
import { allLevels, changeCauses } from '@stormglass/core';

const ofRun = {
  /** The id of the run that the note requests. */
  id: z.string(),
  /** The run's position in a chain of runs that start each other, counting from 1. */
  depth: z.number(),
};

/** A sequence number over the starts and signals that one run sends. Absent if it is unknown. */
const order = z.number().optional();
/** When the function made its call, in milliseconds since 1970. Absent if it is unknown. */
const sentAtMs = z.number().optional();

/** A committed `cloud.start`. */
export const startNote = z.object({
  kind: z.literal('start'),
  ...ofRun,
  space: z.string(),
  /** The name of a function or, if there is no such function, of a DAG. */
  name: z.string(),
  /** The JSON text of each parameter's value. */
  values: z.map(z.string(), z.string()).readonly(),
  /** True if the values were encrypted with a key that is gone. The run then fails. */
  lacksValues: z.boolean().optional(),
  by: z.string(),
  order,
  sentAtMs,
  /** The consistency level of the run that called `cloud.start`. */
  consistency: z.enum(allLevels),
  /** When the run should start, in milliseconds since 1970. */
  atMs: z.number().optional(),
});
export type StartNote = z.infer<typeof startNote>;

/** A committed `cloud.resume` or `cloud.cancel`. */
export const signalNote = z.object({
  kind: z.literal('signal'),
  id: z.string(),
  space: z.string(),
  /** The id of the target run. Empty if `address` identifies it instead. */
  run: z.string(),
  address: z.object({ dag: z.string(), name: z.string() }).optional(),
  order,
  sentAtMs,
  /**
   * When the sender's commit began, by the clock that timestamps writes, which never goes back. Absent if
   * it is unknown.
   */
  committedAtMs: z.number().optional(),
  /** The path of a wait, and its result as JSON text. Absent for a cancellation. */
  resume: z.object({ node: z.string(), value: z.string() }).optional(),
  /** Whether the cancellation also applies to a run that has failed. */
  takesFailed: z.boolean().optional(),
  /** `segment`, `attempt` and `call` identify the sender, whose log receives any warning. */
  segment: z.string(),
  attempt: z.number(),
  call: z.object({ node: z.string(), worker: z.string() }),
});
export type SignalNote = z.infer<typeof signalNote>;

/** A change of a watched key, for one trigger. Without a `cause`, the note represents all changes so far. */
export const changeNote = z.object({
  kind: z.literal('change'),
  ...ofRun,
  /** The trigger's id. */
  trigger: z.string(),
  /** The key, qualified with its space. */
  key: z.string(),
  /** The run that made the change. Absent for an expiry or a write through the API. */
  by: z.string().optional(),
  /**
   * `cause`, `before` and `value` are set for a trigger with `on`. The values are JSON text, and are absent
   * if the key has no value at that point.
   */
  cause: z.enum(changeCauses).optional(),
  before: z.string().optional(),
  value: z.string().optional(),
  /** True if the values were omitted because they are too large. The run then fails. */
  isTooLarge: z.boolean().optional(),
});
export type ChangeNote = z.infer<typeof changeNote>;

/** A key trigger as storage represents it. The prefix is local to the trigger's space. */
export const watch = z.object({
  trigger: z.string(),
  prefix: z.string(),
  on: z.array(z.enum(changeCauses)).optional(),
});
export type Watch = z.infer<typeof watch>;
