/** `/api/v1/blobs`: the large and the binary files of Python functions, by their SHA-256 in hex. */
import { type BlobReceived, blobReceived, missingBlobs } from '@stormglass/contract';
import {
  type ApiResult,
  byteStream,
  type Client,
  type RequestOptions,
  segmentOf,
} from '../http/client.ts';
import { mapResult } from '../http/results.ts';

const path = (sha256: string) => `/api/v1/blobs/${segmentOf(sha256)}`;

/** The blob goes after an hour, unless a function names it in `blobs`. */
export const putBlob = (
  client: Client,
  sha256: string,
  content: Blob,
  options?: RequestOptions,
): Promise<ApiResult<BlobReceived>> =>
  client.request('PUT', path(sha256), {
    ...options,
    body: content,
    schema: blobReceived,
    isLong: true,
  });

/** Read the stream to its end, or cancel it. */
export const getBlob = (
  client: Client,
  sha256: string,
  options?: RequestOptions,
): Promise<ApiResult<ReadableStream<Uint8Array>>> =>
  client.request('GET', path(sha256), { ...options, schema: byteStream, isStreamed: true });

/** Resolves to those of the hashes that the server lacks. */
export const lookUpBlobs = (
  client: Client,
  hashes: readonly string[],
  options?: RequestOptions,
): Promise<ApiResult<readonly string[]>> =>
  client
    .request('POST', '/api/v1/blob-lookups', { ...options, body: { hashes }, schema: missingBlobs })
    .then((result) => mapResult(result, ({ missing }) => missing));
