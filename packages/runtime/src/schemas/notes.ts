/** The schemas of notes and of watches, for messages and stored records. */
import * as z from 'zod';
import { allLevels, changeCauses } from '@stormglass/core';

const ofRun = {
  /** The id of the run that the note asks for. */
  id: z.string(),
  /** The run's place in a chain of runs that start each other, from 1. */
  depth: z.number(),
};

/** Grows with each start and signal of one run. Absent up to 1.2.0. */
const order = z.number().optional();
/** When the function has made its call, in milliseconds since 1970. Absent up to 1.2.0. */
const sentAtMs = z.number().optional();

/** A committed `cloud.start`. */
export const startNote = z.object({
  kind: z.literal('start'),
  ...ofRun,
  space: z.string(),
  /** A function, or else a DAG. */
  name: z.string(),
  /** JSON text by parameter. */
  values: z.map(z.string(), z.string()).readonly(),
  by: z.string(),
  order,
  sentAtMs,
  /** The starter's level. */
  consistency: z.enum(allLevels),
  /** Milliseconds since 1970. */
  atMs: z.number().optional(),
});
export type StartNote = z.infer<typeof startNote>;

/** A committed `cloud.resume` or `cloud.cancel`. */
export const signalNote = z.object({
  kind: z.literal('signal'),
  id: z.string(),
  space: z.string(),
  /** Empty with an `address`. */
  run: z.string(),
  address: z.object({ dag: z.string(), name: z.string() }).optional(),
  order,
  sentAtMs,
  /** When its commit began, by the time that stamps writes, which never goes back. Absent up to 1.2.0. */
  committedAtMs: z.number().optional(),
  /** The path of a wait, and its result as JSON text. Absent for a cancellation. */
  resume: z.object({ node: z.string(), value: z.string() }).optional(),
  /** A cancellation also takes a run that has failed. */
  takesFailed: z.boolean().optional(),
  /** These three say whose log gets a warning. */
  segment: z.string(),
  attempt: z.number(),
  call: z.object({ node: z.string(), worker: z.string() }),
});
export type SignalNote = z.infer<typeof signalNote>;

/** A change of a watched key, for one trigger. Without a `cause` it stands for all changes so far. */
export const changeNote = z.object({
  kind: z.literal('change'),
  ...ofRun,
  /** The trigger's id. */
  trigger: z.string(),
  /** Qualified. */
  key: z.string(),
  /** Absent after an expiry, or a write through the API. */
  by: z.string().optional(),
  /** These three are for a trigger with `on`. The values are JSON text, and absent where the key has none. */
  cause: z.enum(changeCauses).optional(),
  before: z.string().optional(),
  value: z.string().optional(),
  /** The values are left out, and the run fails. */
  isTooLarge: z.boolean().optional(),
});
export type ChangeNote = z.infer<typeof changeNote>;

/** A key trigger as storage knows it. The prefix is local to its space. */
export const watch = z.object({
  trigger: z.string(),
  prefix: z.string(),
  on: z.array(z.enum(changeCauses)).optional(),
});
export type Watch = z.infer<typeof watch>;
