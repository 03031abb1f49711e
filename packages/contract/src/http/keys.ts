/**
 * Bodies of `/api/v1/keys` (docs/reference/http.md).
 */
import { capsuleKinds, isKey, KEY_LENGTH_MAX, TTL_MS_MAX } from '@stormglass/core';
import * as z from 'zod';
import { siblingPreview } from '../events/value-preview.ts';
import { expiresAt } from '../values/expiry.ts';
import { versionVector, versionVectors } from '../values/version-vector.ts';
import { route } from './route.ts';

export const keyBody = z.strictObject({
  value: z.unknown(),
  /** This version is deleted after so many milliseconds. */
  ttlMs: z.number().int().min(1).max(TTL_MS_MAX).optional(),
  /** Without `ttlMs`, this version is deleted at this time. So a value that is written back keeps its expiry. */
  expiresAt: z.iso.datetime({ offset: true }).optional(),
  // This field and those below are ignored, so that the body of a GET can be sent back in a PUT.
  key: z.string().optional(),
  siblings: z.array(z.unknown()).optional(),
  version: z.unknown().optional(),
  etag: z.string().optional(),
  dependencies: z.unknown().optional(),
  kind: z.string().optional(),
  shares: z.unknown().optional(),
});

export const keyDetail = z.object({
  key: z.string(),
  value: z.unknown(),
  siblings: z.array(
    z.object({ value: z.unknown(), writer: z.string(), timestamp: z.number(), expiresAt }),
  ),
  version: versionVector,
  etag: z.string().optional(),
  dependencies: versionVectors,
  kind: z.enum(capsuleKinds),
  /** A counter's shares: each writer's increments less its decrements. They add up to the value. */
  shares: z.array(z.object({ writer: z.string(), amount: z.number() })).optional(),
  expiresAt,
});
export type KeyDetail = z.infer<typeof keyDetail>;

const keyWritten = z.object({
  key: z.string(),
  version: versionVector,
  etag: z.string().optional(),
});
export type KeyWritten = z.infer<typeof keyWritten>;

export const keyList = z.object({
  keys: z.array(
    z.object({
      key: z.string(),
      version: versionVector,
      kind: z.enum(capsuleKinds),
      bytes: z.number(),
      etag: z.string().optional(),
      siblings: z.number().optional(),
      /** The value's JSON text, cut at 200 characters. */
      preview: z.string().optional(),
      expiresAt,
    }),
  ),
  cursor: z.string().optional(),
});
export type KeyPage = z.infer<typeof keyList>;

/** A count of versions stops here. */
export const COUNTED_VERSIONS_MAX = 100;

const keySummariesBody = z.strictObject({
  keys: z.array(z.string().max(KEY_LENGTH_MAX).refine(isKey, 'expected a key')).max(100),
});

const keySummary = keyList.shape.keys.element.extend({
  /** Absent if the key has more than 16 KB. */
  value: z.unknown().optional(),
  /** The versions that the history has, at most 100. Absent if it is off, or had no time to count. */
  versions: z.number().optional(),
});
export type KeySummary = z.infer<typeof keySummary>;

/** In the order of the request, without the keys that are absent. */
const keySummaries = z.object({ keys: z.array(keySummary) });

const keyPrefixes = z.object({
  /** In order, each up to the first `:` or `/` of its keys. Only a small one has the number of its `keys`. */
  prefixes: z.array(z.object({ prefix: z.string(), keys: z.number().optional() })),
  /** The keys that have neither. */
  others: z.number(),
  /** The search has ended early, so there may be further prefixes and other keys. */
  incomplete: z.boolean().optional(),
});
export type KeyPrefixes = z.infer<typeof keyPrefixes>;

/** Locates an event in a run. Names are current ones, and absent if the history has dropped the run. */
const moment = {
  dag: z.string().optional(),
  function: z.string().optional(),
  node: z.string().optional(),
  /** The event's sequence number in the run's trace. */
  seq: z.number().optional(),
};

const keyRead = z.object({
  invocation: z.string(),
  ...moment,
  /** ISO 8601. */
  at: z.string(),
  worker: z.string(),
  outcome: z.enum(['hit', 'miss', 'upstream']),
  /** At the time of the read, storage had a version that the one served does not cover. */
  stale: z.boolean(),
});
export type KeyRead = z.infer<typeof keyRead>;

/** One committed write, even if it changed nothing, as the loser of last-writer-wins does. */
const keyWrite = z.object({
  /** The write's own version, before the store joined it with others. */
  etag: z.string(),
  version: versionVector,
  /** When it was committed (ISO 8601). */
  at: z.string(),
  /** Absent if it was written over HTTP, or by an expiry. */
  invocation: z.string().optional(),
  ...moment,
  worker: z.string().optional(),
  preview: z.string().optional(),
  /** The version that its run had read. Absent for a blind write; without `etag` if the key was absent. */
  read: z
    .object({ etag: z.string().optional(), version: versionVector, preview: z.string().optional() })
    .optional(),
  /** Its run is marked for a lost update. `other` is the run whose write it missed, if that was traced. */
  lostUpdate: z.object({ other: z.string().optional() }).optional(),
  /** On the first page: it is an update, and the key's value does not descend from it. */
  lost: z.boolean().optional(),
});
export type KeyWrite = z.infer<typeof keyWrite>;

const keyVersion = z.object({
  etag: z.string(),
  version: versionVector,
  /** When the version was stored or, with `unrecorded`, first seen (ISO 8601). */
  at: z.string(),
  /** Absent if the version was written over HTTP, or by an expiry. */
  invocation: z.string().optional(),
  ...moment,
  /** Present if `preview` holds the whole value, and for the newest version up to 256 KB. */
  value: z.unknown().optional(),
  preview: z.string().optional(),
  /** 0: the key was deleted. */
  siblings: z.number(),
  /** The siblings, each with the run that wrote it if that write is on the same page. */
  values: z
    .array(siblingPreview.extend({ invocation: z.string().optional(), ...moment }))
    .optional(),
  replaces: z.array(z.string()),
  expiresAt,
  /** This version is what was left when a value expired. */
  expired: z.boolean().optional(),
  /** Newest first. */
  reads: z.array(keyRead),
  /** There may be more reads than these: `GET /api/v1/invocations?read=key@etag` pages through their runs. */
  readsOmitted: z.boolean().optional(),
  /** The history has no write of this version: it was untraced, has expired, or is a join made by a cache. */
  unrecorded: z.boolean().optional(),
});
export type KeyVersion = z.infer<typeof keyVersion>;

const keyHistory = z.object({
  key: z.string(),
  /** Newest first. */
  versions: z.array(keyVersion),
  /** The writes in the period of this page's versions, newest first. */
  writes: z.array(keyWrite).optional(),
  /** On the first page: the puts that followed their run's read of the key, and how many were lost. */
  updates: z
    .object({ total: z.number(), lost: z.number(), incomplete: z.boolean().optional() })
    .optional(),
  /** The current version in storage and in each cache that has the key. */
  held: z.array(z.object({ place: z.string(), etag: z.string(), version: versionVector })),
  /** Workers that were too busy to report their version. */
  silent: z.array(z.string()).optional(),
  cursor: z.string().optional(),
});
export type KeyHistory = z.infer<typeof keyHistory>;

export const listKeyPrefixesRoute = route('GET', '/key-prefixes', keyPrefixes);
export const summarizeKeysRoute = route('POST', '/key-summaries', keySummaries, keySummariesBody);
export const listKeysRoute = route('GET', '/keys', keyList);
export const getKeyRoute = route('GET', '/keys/{key...}', keyDetail);
export const putKeyRoute = route('PUT', '/keys/{key...}', keyWritten, keyBody);
export const deleteKeyRoute = route('DELETE', '/keys/{key...}', keyWritten);
export const getKeyHistoryRoute = route('GET', '/keys/{key...}/history', keyHistory);
