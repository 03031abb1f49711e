/**
 * The usage of one function, as an executor reports it (docs/operating/monitoring.md).
 */
import * as z from 'zod';

export const functionUse = z.object({
  /** Absent for `main`. */
  space: z.string().optional(),
  name: z.string(),
  /** The calls that returned or failed, excluding repeats after a conflict and retries of a node. */
  calls: z.number(),
  /** How often the function was started, for any reason. */
  attempts: z.number(),
  computingUs: z.number(),
  /** Waiting for reads and writes of keys. */
  storageUs: z.number(),
  /** Sleeping, and waiting for a response or a message. */
  outsideUs: z.number(),
});
export type FunctionUse = z.infer<typeof functionUse>;
