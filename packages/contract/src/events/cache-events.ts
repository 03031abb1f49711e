/**
 * Events of caches: reads, writes, updates, evictions, pins and releases.
 */
import * as z from 'zod';
import { readRules } from '@stormglass/core';
import { versionVector, versionVectors } from '../values/version-vector.ts';
import { line, ofNode, segment } from './envelope.ts';
import { lattice } from './merge-facts.ts';
import { readCandidate } from './read-candidate.ts';
import { siblingPreview } from './value-preview.ts';
import { expiresAt } from '../values/expiry.ts';

export const cacheRead = z.object({
  kind: z.literal('cache.read'),
  ...ofNode,
  key: z.string(),
  /**
   * `hit`: this cache had it (live, pinned, or the session's own write); `miss`: from storage;
   * `upstream`: from another cache.
   */
  outcome: z.enum(['hit', 'miss', 'upstream']),
  /** The version returned; empty when the key is absent. */
  version: versionVector,
  siblings: z.number(),
  /** The kind of the key, unless it is a register or absent. */
  lattice,
  /** The tag of the state returned; omitted if the key is absent. */
  etag: z.string().optional(),
  /** The value's JSON text, cut at 200 characters; `PREVIEWS=off` leaves it out. */
  preview: z.string().optional(),
  /** Where there are several siblings, the first 16 of them. */
  values: z.array(siblingPreview).optional(),
  rule: z.enum(readRules),
  because: z.string(),
  required: versionVector.optional(),
  found: versionVector.optional(),
  /** The copies that the cache considered, nearest first. */
  held: z.array(readCandidate),
  /** A batch number shared by reads that one call requested together; 0 for its `$ref` arguments. */
  together: z.number().optional(),
  /** The function asked with `cloud.siblings`, and so got every concurrent value. */
  allSiblings: z.boolean().optional(),
  /** The read of `cloud.update` or `cloud.putIfAbsent`. At `serializable` all reads are validated. */
  validated: z.boolean().optional(),
  /** If the read went to storage: the request's `arrival` number there, as in `storage.merged`. */
  arrival: z.number().optional(),
  /** The cache or storage node that served the version. */
  from: z.string().optional(),
  bytes: z.number(),
  durationUs: z.number(),
  /** Invocations whose writes were read before they were durable. The reader commits after them. */
  commitsAfter: z.array(z.string()).optional(),
  line,
  /** The first 16 requirements on later reads that this read has raised; omitted if there are none. */
  raised: versionVectors.optional(),
  /** If this time had passed, the function got no value. */
  expiresAt,
});

/** No copy would do for a read, so its run starts again. */
export const cacheRefused = z.object({
  kind: z.literal('cache.refused'),
  ...ofNode,
  key: z.string(),
  rule: z.enum(readRules),
  required: versionVector.optional(),
  /** The copies that the cache considered, nearest first. */
  held: z.array(readCandidate),
  line,
});

export const cacheWrite = z.object({
  kind: z.literal('cache.write'),
  ...ofNode,
  key: z.string(),
  version: versionVector,
  dependencies: versionVectors,
  /** The total, if `dependencies` is truncated to the most recent ones. */
  dependencyCount: z.number().optional(),
  before: versionVector.optional(),
  operation: z.enum(['put', 'delete', 'merge']),
  ttlMs: z.number().optional(),
  /** The put of `cloud.update` or `cloud.putIfAbsent`. */
  validated: z.boolean().optional(),
  lattice,
  /** The amount that a merge adds to a counter. Its `preview` is the writer's whole share. */
  added: z.number().optional(),
  preview: z.string().optional(),
  bytes: z.number(),
  line,
});

export const cacheUpdate = z.object({
  kind: z.literal('cache.update'),
  worker: z.string(),
  key: z.string(),
  version: versionVector,
  from: z.string(),
  /** How the version arrived, unless storage pushed it: at the end of a commit, or by a fetch. */
  via: z.enum(['commit', 'fetch']).optional(),
});

export const cacheEvicted = z.object({
  kind: z.literal('cache.evicted'),
  worker: z.string(),
  key: z.string(),
  version: versionVector,
});

export const cachePinned = z.object({
  kind: z.literal('cache.pinned'),
  worker: z.string(),
  key: z.string(),
  version: versionVector,
  invocation: z.string(),
  segment,
  attempt: z.number(),
});

export const cacheReleased = z.object({
  kind: z.literal('cache.released'),
  worker: z.string(),
  key: z.string(),
  version: versionVector,
  invocation: z.string(),
  segment,
  attempt: z.number(),
});
