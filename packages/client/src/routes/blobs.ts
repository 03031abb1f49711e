/** `/api/v1/blobs`: the large and the binary files of Python functions, by their SHA-256 in hex. */
import {
  type BlobReceived,
  getBlobRoute,
  lookUpBlobsRoute,
  putBlobRoute,
} from '@stormglass/contract';
import { send } from '../http/calls.ts';
import { type ApiResult, byteStream, type Client, type RequestOptions } from '../http/client.ts';
import { mapResult } from '../http/results.ts';

/** The blob goes after an hour, unless a function names it in `blobs`. */
export const putBlob = (
  client: Client,
  sha256: string,
  content: Blob,
  options?: RequestOptions,
): Promise<ApiResult<BlobReceived>> =>
  send(client, putBlobRoute, [sha256], { ...options, body: content, isLong: true });

/** Read the stream to its end, or cancel it. */
export const getBlob = (
  client: Client,
  sha256: string,
  options?: RequestOptions,
): Promise<ApiResult<ReadableStream<Uint8Array>>> =>
  send(client, { ...getBlobRoute, answer: byteStream }, [sha256], { ...options, isStreamed: true });

/** Resolves to those of the hashes that the server lacks. */
export const lookUpBlobs = (
  client: Client,
  hashes: readonly string[],
  options?: RequestOptions,
): Promise<ApiResult<readonly string[]>> =>
  send(client, lookUpBlobsRoute, [], { ...options, body: { hashes } }).then((result) =>
    mapResult(result, ({ missing }) => missing),
  );
