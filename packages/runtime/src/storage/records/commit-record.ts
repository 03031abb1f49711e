/**
 * The write-ahead record of a commit: durable before the first merge, removed after the last.
 */
import * as z from 'zod';
import { migrateCommitRecord } from '@stormglass/migrations';
import { hasAllDeltas, unpack } from '../../encoding/packed-writes.ts';
import { storedDependencies } from './fields.ts';
import { capsuleRecord } from './stored-capsule.ts';

const writes = z.array(z.tuple([z.string(), capsuleRecord]));
const deltas = z.array(
  z.object({
    isWhole: z.boolean(),
    without: z.array(z.string()),
    added: storedDependencies,
  }),
);
const packedWrites = z
  .object({ writes, growths: deltas })
  .refine(hasAllDeltas)
  .transform((packed) => unpack(packed));

const currentRecord = z.object({
  invocation: z.string(),
  attempt: z.number(),
  /** The commit's sequence number within its invocation. */
  ordinal: z.number(),
  writes: z.union([writes, packedWrites]),
  /** Set if a key has a space prefix. Without it all keys are local names of `main`. */
  isQualified: z.boolean().optional(),
  /** The key of the idempotency record that became durable in the same batch. */
  identityKey: z.string().optional(),
  /** The `depth` of the note that started the run, for the notes that the run's writes produce. */
  depth: z.number().optional(),
  /** The id of the key trigger that started the run. */
  watch: z.string().optional(),
  /** For each key, the replica that has prepared the write. */
  replicas: z.map(z.string(), z.string()).optional(),
  /** In the head of a large commit, whose `writes` are empty: the number of part records. */
  parts: z.number().optional(),
  /** In a part record: the dependencies of its writes, as deltas that continue from the previous part. */
  growths: deltas.optional(),
});

export const commitRecord = z.preprocess(migrateCommitRecord, currentRecord);
export type CommitRecord = z.infer<typeof commitRecord>;

/** Reads a record's idempotency key alone, without unpacking its writes. */
export const commitIdentity = currentRecord.pick({ identityKey: true });
