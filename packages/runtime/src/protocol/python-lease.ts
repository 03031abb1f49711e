/**
 * The lines of a lease: a worker's connection to its own machine's server, for which one Python jail lives.
 * Both ends are of one release, so these have no version.
 */
import { blobTable } from '@stormglass/contract';
import * as z from 'zod';

/** The worker's first line. */
export const leaseRequest = z.object({
  /** The same in all leases of one worker process. */
  holder: z.string(),
  packages: z.record(z.string(), z.string()),
  hashes: z.record(z.string(), z.array(z.string())).optional(),
  locked: z.boolean().optional(),
  blobs: blobTable.optional(),
  needs: z.array(z.string()),
  memoryMb: z.number().int().positive(),
});
export type LeaseRequest = z.infer<typeof leaseRequest>;

/** Each further line of the worker: the jail's memory. */
export const leaseUsage = z.object({ bytes: z.number().nonnegative() });

export const leaseNotice = z.discriminatedUnion('type', [
  /** The fork server takes connections at this path. */
  z.object({ type: z.literal('started'), path: z.string() }),
  /** The part of `PYTHON_MEMORY_MB` that the other workers leave to all jails of this one. */
  z.object({ type: z.literal('allowance'), bytes: z.number() }),
  /** The machine stays beyond `PYTHON_MEMORY_MB`, so the jail must end its largest instance. */
  z.object({ type: z.literal('shed') }),
  /** This machine cannot run Python at all. Only a single server gets such a call. */
  z.object({ type: z.literal('refused'), detail: z.string() }),
  z.object({ type: z.literal('ended'), detail: z.string() }),
]);
export type LeaseNotice = z.infer<typeof leaseNotice>;
