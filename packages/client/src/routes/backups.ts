/** `/api/v1/backups`: a backup of the running server. */
import type { ApiRequest, ApiResult, Client, RequestOptions } from '../http/client.ts';

const byteStream: ApiRequest<ReadableStream<Uint8Array>>['schema'] = {
  safeParse: (data) =>
    data instanceof ReadableStream
      ? { success: true, data }
      : { success: false, error: new Error('The answer has no body.') },
};

/**
 * The bytes of a file for `stormglass restore`. Read the stream to its end, or cancel it. If it fails, the
 * backup is incomplete.
 */
export const takeBackup = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<ReadableStream<Uint8Array>>> =>
  client.request('POST', '/api/v1/backups', { ...options, schema: byteStream, isStreamed: true });
