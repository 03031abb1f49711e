/**
 * Bodies of `/api/v1/key-lookups` (docs/studio/history.md).
 */
import * as z from 'zod';
import { capsuleKinds, isKey, KEY_LENGTH_MAX } from '@stormglass/core';
import { versionVector } from '../values/version-vector.ts';
import { route } from './route.ts';

export const KEY_LOOKUPS_MAX = 1_000;

const keyLookup = z.strictObject({
  key: z.string().min(1).max(KEY_LENGTH_MAX).refine(isKey, 'expected well-formed text'),
  /** Asks for this version, even if it has been replaced. Without it, for the current one. */
  etag: z.string().max(64).optional(),
});
export type KeyLookup = z.infer<typeof keyLookup>;

const keyLookupsBody = z.strictObject({ keys: z.array(keyLookup).max(KEY_LOOKUPS_MAX) });

const keyState = z.object({
  key: z.string(),
  etag: z.string(),
  kind: z.enum(capsuleKinds),
  version: versionVector,
  /** The value of a counter, set, map or max. */
  value: z.unknown().optional(),
  /** The values of a register, newest first. */
  siblings: z
    .array(
      z.object({
        value: z.unknown(),
        writer: z.string(),
        timestamp: z.number(),
        version: versionVector,
      }),
    )
    .optional(),
});
export type KeyState = z.infer<typeof keyState>;

/** Absent keys are left out, and so are versions that the server no longer has. */
export const keyStates = z.object({ states: z.array(keyState) });

export const lookUpKeysRoute = route('POST', '/key-lookups', keyStates, keyLookupsBody);
