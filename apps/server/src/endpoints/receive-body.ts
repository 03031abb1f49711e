/**
 * Collects the body of a request to the endpoints' port.
 */
import type { ServerResponse } from 'node:http';
import { fail, type Failure, type Result, succeed } from '@stormglass/core';
import type { Cluster } from '../cluster/cluster.ts';
import { boundReached, boundsOf } from '../cluster/space-bounds.ts';
import { DISCARDED_BYTES_MAX, receiveRequest } from '../http/receive-request.ts';
import { BODY_BYTES_MAX } from '../plugins/problems.ts';

const NO_BODY = succeed(Buffer.alloc(0));

const TOO_LARGE: Failure = {
  type: 'body-too-large',
  detail: `A body may have ${BODY_BYTES_MAX / 1024 / 1024} MB.`,
};
const ENCODED: Failure = {
  type: 'unsupported-media-type',
  detail: 'A body is sent as it is, without a Content-Encoding.',
};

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
  const tooLarge = () => (bounds === undefined ? TOO_LARGE : boundReached('body'));
  if (announced > DISCARDED_BYTES_MAX) response.setHeader('connection', 'close');
  if (announced > bytesMax) return fail(tooLarge());
  return receiveRequest(request, response, { bytesMax, tooLarge }).then((chunks) =>
    chunks.ok ? succeed(Buffer.concat(chunks.value.splice(0))) : chunks,
  );
}
