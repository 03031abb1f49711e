/**
 * What a cache did: answered a read, took a write, received a push, evicted, pinned, released.
 * Emitted by caches.
 */
import * as z from 'zod';
import { readRules } from '@stormglass/core';
import { versionVector, versionVectors } from '../values/version-vector.ts';
import { ofNode } from './envelope.ts';
import { readCandidate } from './read-candidate.ts';
import { siblingPreview } from './value-preview.ts';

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
  /** Of the state returned; absent when the key is. */
  etag: z.string().optional(),
  /** The value's JSON text, cut at 200 characters; `PREVIEWS=off` leaves it out. */
  preview: z.string().optional(),
  /** Where there are several siblings, the first 16 of them. */
  values: z.array(siblingPreview).optional(),
  rule: z.enum(readRules),
  because: z.string(),
  required: versionVector.optional(),
  found: versionVector.optional(),
  /** What the cache considered, nearest first. */
  held: z.array(readCandidate),
  /** Shared by the reads of one call that were asked for together; 0 for its `$ref` arguments. */
  together: z.number().optional(),
  /** Where storage was asked: the request's `arrival` there, as in `storage.merged`. */
  arrival: z.number().optional(),
  /** The cache or storage node that served it. */
  from: z.string().optional(),
  bytes: z.number(),
  durationUs: z.number(),
  /** Invocations whose write it is that is not durable yet: this one commits after them. */
  commitsAfter: z.array(z.string()).optional(),
});

export const cacheWrite = z.object({
  kind: z.literal('cache.write'),
  ...ofNode,
  key: z.string(),
  version: versionVector,
  dependencies: versionVectors,
  /** How many there are, where `dependencies` tells only those that the session met last. */
  dependencyCount: z.number().optional(),
  before: versionVector.optional(),
  operation: z.enum(['put', 'delete', 'merge']),
  preview: z.string().optional(),
  bytes: z.number(),
});

export const cacheUpdate = z.object({
  kind: z.literal('cache.update'),
  worker: z.string(),
  key: z.string(),
  version: versionVector,
  from: z.string(),
  /** How the version came where storage did not push it: with the end of a commit, or in a fetch. */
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
  attempt: z.number(),
});

export const cacheReleased = z.object({
  kind: z.literal('cache.released'),
  worker: z.string(),
  key: z.string(),
  version: versionVector,
  invocation: z.string(),
  attempt: z.number(),
});
