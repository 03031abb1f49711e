/** `/api/v1/backups`: a backup of the running server. */
import { takeBackupRoute } from '@stormglass/contract';
import { send } from '../http/calls.ts';
import { type ApiResult, byteStream, type Client, type RequestOptions } from '../http/client.ts';

/**
 * The bytes of a file for `stormglass restore`. Read the stream to its end, or cancel it. If it fails, the
 * backup is incomplete.
 */
export const takeBackup = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<ReadableStream<Uint8Array>>> =>
  send(client, { ...takeBackupRoute, answer: byteStream }, [], { ...options, isStreamed: true });
