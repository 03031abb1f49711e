/**
 * Bodies of `/api/v1/blobs` and `/api/v1/blob-lookups` (docs/reference/python.md#files).
 */
import * as z from 'zod';
import { route } from './route.ts';

export const BLOB_BYTES_MAX = 2 ** 30;
/** For one function, and for one lookup. */
export const BLOBS_MAX = 10_000;

export const sha256 = z.string().regex(/^[\da-f]{64}$/u, 'expected a SHA-256 of 64 hex digits');

const blobBytes = z.number().int().min(0).max(BLOB_BYTES_MAX);

export const blobTable = z.record(z.string(), z.strictObject({ sha256, bytes: blobBytes }));
export const shownBlobTable = z.record(
  z.string(),
  z.object({ sha256: z.string(), bytes: z.number() }),
);

const blobLookupsBody = z.strictObject({ hashes: z.array(sha256).max(BLOBS_MAX) });
const missingBlobs = z.object({ missing: z.array(z.string()) });

/** `bytes` have arrived. The blob is stored once that is all of it. */
const blobReceived = z.object({ sha256: z.string(), bytes: z.number() });
export type BlobReceived = z.infer<typeof blobReceived>;

export const lookUpBlobsRoute = route('POST', '/blob-lookups', missingBlobs, blobLookupsBody);
export const getBlobRoute = route('GET', '/blobs/{sha256}');
export const putBlobRoute = route('PUT', '/blobs/{sha256}', blobReceived);
