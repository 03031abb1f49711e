/** `/api/v1/backups`: a backup of the running server. */
import { type ApiResult, byteStream, type Client, type RequestOptions } from '../http/client.ts';

/**
 * The bytes of a file for `stormglass restore`. Read the stream to its end, or cancel it. If it fails, the
 * backup is incomplete.
 */
export const takeBackup = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<ReadableStream<Uint8Array>>> =>
  client.request('POST', '/api/v1/backups', { ...options, schema: byteStream, isStreamed: true });
