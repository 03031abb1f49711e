/**
 * Bodies of `/api/v1/keys` (api.md, "Keys").
 */
import * as z from 'zod';
import { siblingPreview } from '../events/value-preview.ts';
import { versionVector, versionVectors } from '../values/version-vector.ts';

export const keyBody = z.strictObject({
  value: z.unknown(),
  // Ignored: a PUT takes back what GET answered.
  key: z.string().optional(),
  siblings: z.array(z.unknown()).optional(),
  version: z.unknown().optional(),
  etag: z.string().optional(),
  dependencies: z.unknown().optional(),
  kind: z.string().optional(),
});

export const keyDetail = z.object({
  key: z.string(),
  value: z.unknown(),
  siblings: z.array(z.object({ value: z.unknown(), writer: z.string(), timestamp: z.number() })),
  version: versionVector,
  etag: z.string().optional(),
  dependencies: versionVectors,
  kind: z.enum(['register', 'counter', 'set', 'map', 'max']),
});
export type KeyDetail = z.infer<typeof keyDetail>;

export const keyWritten = z.object({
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
      kind: z.enum(['register', 'counter', 'set', 'map', 'max']),
      bytes: z.number(),
      etag: z.string().optional(),
      siblings: z.number().optional(),
      /** The value's JSON text, cut at 200 characters. */
      preview: z.string().optional(),
    }),
  ),
  cursor: z.string().optional(),
});
export type KeyPage = z.infer<typeof keyList>;

/** Where in which run something happened. The name is today's, and absent where the run is not kept. */
const moment = {
  dag: z.string().optional(),
  function: z.string().optional(),
  node: z.string().optional(),
  /** Of the event in the run's trace. */
  seq: z.number().optional(),
};

const keyRead = z.object({
  invocation: z.string(),
  ...moment,
  /** ISO 8601. */
  at: z.string(),
  worker: z.string(),
  outcome: z.enum(['hit', 'miss', 'upstream']),
  /** When it was served, storage had a version that this one does not cover. */
  stale: z.boolean(),
});
export type KeyRead = z.infer<typeof keyRead>;

const keyVersion = z.object({
  etag: z.string(),
  version: versionVector,
  /** When it was stored (ISO 8601); with `unrecorded`, when it was first seen. */
  at: z.string(),
  /** Absent where it was written over HTTP. */
  invocation: z.string().optional(),
  ...moment,
  /** Where `preview` is all of it, and of the newest version up to 256 KB. */
  value: z.unknown().optional(),
  preview: z.string().optional(),
  /** 0: the key was deleted. */
  siblings: z.number(),
  /** With its writer, where that is on the same page. */
  values: z
    .array(siblingPreview.extend({ invocation: z.string().optional(), ...moment }))
    .optional(),
  replaces: z.array(z.string()),
  /** Newest first. */
  reads: z.array(keyRead),
  /** There may be more reads than these: `GET /api/v1/invocations?read=key@etag` pages through their runs. */
  readsOmitted: z.boolean().optional(),
  /** The history has no write of it: that was untraced or is forgotten, or a cache joined it of others. */
  unrecorded: z.boolean().optional(),
});
export type KeyVersion = z.infer<typeof keyVersion>;

export const keyHistory = z.object({
  key: z.string(),
  /** Newest first. */
  versions: z.array(keyVersion),
  /** What storage and each cache hold now; a place without the key is left out. */
  held: z.array(z.object({ place: z.string(), etag: z.string(), version: versionVector })),
  /** Workers that were too busy to say what they hold. */
  silent: z.array(z.string()).optional(),
  cursor: z.string().optional(),
});
export type KeyHistory = z.infer<typeof keyHistory>;
