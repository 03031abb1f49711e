/**
 * Collects the body of a request to the endpoints' port.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Transform } from 'node:stream';
// The test kit may run on Node 20, which has no export for zstd.
import zlib from 'node:zlib';
import { boundReached, boundsOf, type ControlCluster } from '@stormglass/control';
import { fail, type Failure, type Result, succeed, totalLength } from '@stormglass/core';
import {
  type BodyLimit,
  DISCARDED_BYTES_MAX,
  drain,
  joinChunks,
  receiveRequest,
} from '../../http/receive-request.ts';
import { BODY_BYTES_MAX } from '../plugins/problems.ts';

const NO_BODY = succeed(Buffer.alloc(0));

const TOO_LARGE: Failure = {
  type: 'body-too-large',
  detail: `A body may have at most ${BODY_BYTES_MAX / 1024 / 1024} MB.`,
};

const DECOMPRESSORS: ReadonlyMap<string, () => Transform> = new Map<string, () => Transform>([
  ['gzip', zlib.createUnzip],
  ['x-gzip', zlib.createUnzip],
  ['deflate', zlib.createUnzip],
  ['br', zlib.createBrotliDecompress],
  ['zstd', zlib.createZstdDecompress],
]);
/** Registered codings that change the bytes, and that cannot be undone here. */
const OTHER_CODINGS = /^(?:(?:x-)?compress|dcb|dcz|exi|pack200-gzip|aes128gcm)$/u;

/** The compressions of a request. Other labels, such as `UTF-8`, say nothing of its bytes. */
const codingsOf = ({ headers }: IncomingMessage): string[] =>
  (headers['content-encoding']?.toLowerCase().split(',') ?? [])
    .map((label) => label.trim())
    .filter((label) => DECOMPRESSORS.has(label) || OTHER_CODINGS.test(label));

/** Unpacks while the body arrives, so the limit and the budget count what it really takes. */
async function receiveCompressed(
  response: ServerResponse,
  codings: readonly string[],
  limit: BodyLimit,
): Promise<Result<Buffer[]>> {
  const { req: request } = response;
  const unpacked = codings.length === 1 ? DECOMPRESSORS.get(codings.join())?.() : undefined;
  if (unpacked === undefined) {
    const detail = 'A body may have only one Content-Encoding: gzip, deflate, br or zstd.';
    return fail({ type: 'unsupported-media-type', detail });
  }
  const chunks = await receiveRequest(request.pipe(unpacked), response, limit);
  const isBroken = unpacked.errored !== null;
  request.unpipe(unpacked);
  unpacked.destroy();
  drain(request);
  if (isBroken) {
    const detail = `The body does not match its Content-Encoding, ${codings.join()}, or is truncated.`;
    return fail({ type: 'invalid-request', detail });
  }
  if (!chunks.ok) return chunks;
  // The function gets the unpacked body, which these would describe wrongly.
  delete request.headers['content-encoding'];
  request.headers['content-length'] = String(totalLength(chunks.value));
  return chunks;
}

/** The rest of a body that is too large is read and dropped, so that its sender can read the refusal. */
export function receiveBody(
  response: ServerResponse,
  cluster: Pick<ControlCluster, 'space'>,
  { isSigned = false } = {},
): Result<Buffer> | Promise<Result<Buffer>> {
  const { req: request } = response;
  const { headers } = request;
  const announced = Number(headers['content-length'] ?? 0);
  if (announced === 0 && headers['transfer-encoding'] === undefined) return NO_BODY;
  const bounds = boundsOf(cluster);
  const bytesMax = bounds?.bodyBytes ?? BODY_BYTES_MAX;
  const tooLarge = () => (bounds === undefined ? TOO_LARGE : boundReached('body'));
  if (announced > DISCARDED_BYTES_MAX) response.setHeader('connection', 'close');
  if (announced > bytesMax) return fail(tooLarge());
  // An AWS signature covers the bytes as they were sent.
  const codings = isSigned ? [] : codingsOf(request);
  const received =
    codings.length === 0
      ? receiveRequest(request, response, { bytesMax, tooLarge })
      : receiveCompressed(response, codings, { bytesMax, tooLarge });
  return received.then(async (chunks) =>
    chunks.ok ? succeed(await joinChunks(chunks.value)) : chunks,
  );
}
