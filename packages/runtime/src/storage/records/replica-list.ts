/**
 * The record of a key's replicas.
 */
import * as z from 'zod';

export const replicaList = z.object({
  /** Absent while the key has no replicas. */
  tenure: z.string().optional(),
  /** The owner first. */
  nodes: z.array(z.string()),
  /** At a replica: it takes no more writes. */
  isRecalled: z.boolean().optional(),
  /** At the owner: the number to have, the owner included. `writes` is set if the policy chose it. */
  wanted: z
    .object({ count: z.number(), why: z.string(), writes: z.number().optional() })
    .optional(),
});
export type ReplicaList = z.infer<typeof replicaList>;
