/**
 * A storage node joined a value into a key, gossiped, or changed a key's replicas. Emitted by storage nodes.
 */
import * as z from 'zod';
import { segment } from './envelope.ts';
import { expiresAt } from '../values/expiry.ts';
import { versionVector, versionVectors } from '../values/version-vector.ts';
import { lattice } from './merge-facts.ts';
import { siblingPreview } from './value-preview.ts';

export const storageMerged = z.object({
  kind: z.literal('storage.merged'),
  storage: z.string(),
  key: z.string(),
  before: versionVector.optional(),
  incoming: versionVector,
  after: versionVector,
  relation: z.enum(['new', 'dominates', 'dominated', 'equal', 'concurrent']),
  invocation: z.string().optional(),
  segment,
  /** The tag of an incoming register, unless it is that of the state after the merge. */
  incomingEtag: z.string().optional(),
  /** The state after the merge, as in `cache.read`. */
  etag: z.string().optional(),
  siblings: z.number().optional(),
  preview: z.string().optional(),
  values: z.array(siblingPreview).optional(),
  lattice,
  /** A counter's total, a maximum, or the size of a set or map. Omitted without a value, and by `PREVIEWS=off`. */
  amountBefore: z.number().optional(),
  amountAfter: z.number().optional(),
  expiresAt,
  /** The merge is the owner's delete of a version whose `ttlMs` has passed. */
  expired: z.boolean().optional(),
  /** `storage` is a replica of the key, not its owner. The versions are that replica's. */
  isReplica: z.boolean().optional(),
  /** The etag of the state before the merge. */
  replaces: z.string().optional(),
  /** Counts the gets and merges that have reached this storage node since it started. */
  arrival: z.number().optional(),
});

/** `to` has joined and saved what `from` had of the keys. */
export const storageGossip = z.object({
  kind: z.literal('storage.gossip'),
  from: z.string(),
  to: z.string(),
  keys: z.array(z.string()),
  /** By key, the version at `to` after the join. */
  versions: versionVectors.optional(),
  /** By key, the version that `from` sent. */
  sent: versionVectors.optional(),
  /** The only one of `keys`. The fields below are about it. */
  key: z.string().optional(),
  /** Storage nodes, the owner first. */
  replicas: z.array(z.string()).optional(),
  /** The state at `to` after the join, as in `cache.read`. */
  preview: z.string().optional(),
  values: z.array(siblingPreview).optional(),
  /** The owner has asked for it, for a read or a recall. */
  isCollected: z.boolean().optional(),
});

/** A key has been given replicas, or its owner has recalled them. */
export const storageReplicated = z.object({
  kind: z.literal('storage.replicated'),
  key: z.string(),
  /** Storage nodes, the owner first. After a recall, the owner alone. */
  replicas: z.array(z.string()),
  why: z.string(),
  /** The version that all of them begin with. */
  version: versionVector.optional(),
});
