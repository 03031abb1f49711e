/**
 * A wait that a suspended run has reached.
 */
import * as z from 'zod';

export const openWait = z.object({
  /** Its path, such as `approve`, `all[2]/approve` or `settle[3]:pause`. */
  node: z.string(),
  prompt: z.string().optional(),
  /** The value of the port `question`. Events and lists leave out a long one. */
  question: z.unknown().optional(),
  /** When it times out (ISO 8601). */
  until: z.string(),
});
export type OpenWait = z.infer<typeof openWait>;
