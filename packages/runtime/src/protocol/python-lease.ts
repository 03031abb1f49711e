/**
 * The lines exchanged over a Python lease. A lease is a worker's connection to its own machine's server, and
 * one Python jail lives for as long as it stays open. Both ends run the same release, so the lines have no
 * version.
 */
import { blobTable } from '@stormglass/contract';
import * as z from 'zod';

/** The worker's first line. */
export const leaseRequest = z.object({
  /** Identifies the worker process. It is the same in all of that process's leases. */
  holder: z.string(),
  packages: z.record(z.string(), z.string()),
  hashes: z.record(z.string(), z.array(z.string())).optional(),
  locked: z.boolean().optional(),
  blobs: blobTable.optional(),
  needs: z.array(z.string()),
  memoryMb: z.number().int().positive(),
});
export type LeaseRequest = z.infer<typeof leaseRequest>;

/** Every later line from the worker, which reports the jail's memory use. */
export const leaseUsage = z.object({ bytes: z.number().nonnegative() });

export const leaseNotice = z.discriminatedUnion('type', [
  /** The fork server takes connections at this path. */
  z.object({ type: z.literal('started'), path: z.string() }),
  /** The part of `PYTHON_MEMORY_MB` that other workers leave for all of this worker's jails. */
  z.object({ type: z.literal('allowance'), bytes: z.number() }),
  /** The machine is still over `PYTHON_MEMORY_MB`, so the jail must end its largest instance. */
  z.object({ type: z.literal('shed') }),
  /** This machine cannot run Python at all. Only a single server gets such a call. */
  z.object({ type: z.literal('refused'), detail: z.string() }),
  z.object({ type: z.literal('ended'), detail: z.string() }),
]);
export type LeaseNotice = z.infer<typeof leaseNotice>;
