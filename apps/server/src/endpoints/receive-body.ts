/**
 * Collects the body of a request to the endpoints' port.
 */
import type { ServerResponse } from 'node:http';
import { fail, type Failure, type Result, succeed } from '@stormglass/core';
import type { Cluster } from '../cluster/cluster.ts';
import { boundReached, boundsOf } from '../cluster/space-bounds.ts';
import { BODY_BYTES_MAX, DISCARDED_BYTES_MAX } from '../plugins/problems.ts';

const NO_BODY = succeed(Buffer.alloc(0));

const TOO_LARGE: Failure = {
  type: 'body-too-large',
  detail: `A body may have ${BODY_BYTES_MAX / 1024 / 1024} MB.`,
};
const ENCODED: Failure = {
  type: 'unsupported-media-type',
  detail: 'A body is sent as it is, without a Content-Encoding.',
};
const CUT_OFF: Failure = { type: 'invalid-request', detail: 'The request ends too early.' };

/** The rest of a body that is too large is read and dropped, so that its sender can read the refusal. */
export function receiveBody(
  response: ServerResponse,
  cluster: Cluster,
): Result<Buffer> | Promise<Result<Buffer>> {
  const { req: request } = response;
  const { headers } = request;
  const announced = Number(headers['content-length'] ?? 0);
  if (announced === 0 && headers['transfer-encoding'] === undefined) return NO_BODY;
  if ((headers['content-encoding'] ?? 'identity').toLowerCase() !== 'identity')
    return fail(ENCODED);
  const bounds = boundsOf(cluster);
  const bytesMax = bounds?.bodyBytes ?? BODY_BYTES_MAX;
  const tooLarge = () => fail(bounds === undefined ? TOO_LARGE : boundReached('body'));
  if (announced > DISCARDED_BYTES_MAX) response.setHeader('connection', 'close');
  if (announced > bytesMax) return tooLarge();
  if (request.destroyed) return fail(CUT_OFF);
  return new Promise((resolve) => {
    const chunks: Buffer[] = [];
    let bytes = 0;
    request.on('data', (chunk: Buffer) => {
      bytes += chunk.length;
      if (bytes <= bytesMax) chunks.push(chunk);
      else if (bytes > DISCARDED_BYTES_MAX) request.destroy();
      else {
        chunks.length = 0;
        resolve(tooLarge());
      }
    });
    request.on('end', () => resolve(succeed(Buffer.concat(chunks))));
    request.on('error', () => resolve(fail(CUT_OFF)));
  });
}
