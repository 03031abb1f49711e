/**
 * Receives the bodies of requests within one budget for the whole process: the API's, the endpoints' and
 * those that other machines forward.
 */
import type { ServerResponse } from 'node:http';
import type { Readable } from 'node:stream';
import { fail, type Failure, type Result, succeed, totalLength } from '@stormglass/core';
import { BodyBudget, type BodyRefusal, turns } from '@stormglass/node';

/** The rest of a refused body is drained up to this size, so that the client can read the refusal. */
export const DISCARDED_BYTES_MAX = 128 * 1024 * 1024;

const FAILURES: Readonly<Record<Exclude<BodyRefusal, 'too-large'>, Failure>> = {
  'cut-off': { type: 'invalid-request', detail: 'The request ends too early.' },
  'too-slow': {
    type: 'request-timeout',
    detail:
      'The body came too slowly while other large bodies waited for its memory. Send it again.',
  },
  'no-room': {
    type: 'overloaded',
    detail: 'The body waited two minutes behind other large bodies. Try again in a moment.',
  },
};

const budget = new BodyBudget();

export const usageOfBodies = (): BodyBudget['usage'] => budget.usage;

export interface BodyLimit {
  readonly bytesMax: number;
  readonly tooLarge: () => Failure;
}

export function drain(request: Readable): void {
  let bytes = 0;
  const count = (chunk: Buffer): void => {
    bytes += chunk.length;
    if (bytes > DISCARDED_BYTES_MAX) request.destroy();
  };
  request.on('data', count).resume();
}

/** The body counts until it is answered, or its client has gone. */
export async function receiveRequest(
  request: Readable,
  response: ServerResponse,
  limit: BodyLimit,
): Promise<Result<Buffer[]>> {
  if (response.closed) return fail(FAILURES['cut-off']);
  const { chunks, release } = budget.receive(request, limit.bytesMax);
  // `finish` would wait until the client has read the answer, which it may never do.
  response.once('prefinish', release).once('close', release);
  const received = await chunks;
  if (typeof received !== 'string') return succeed(received);
  // The rest may never come.
  if (received === 'too-slow' && !response.headersSent) response.setHeader('connection', 'close');
  drain(request);
  return fail(received === 'too-large' ? limit.tooLarge() : FAILURES[received]);
}

/** Empties the list into one buffer. A large body takes several turns, so that other requests go on. */
export async function joinChunks(chunks: Buffer[]): Promise<Buffer> {
  const whole = Buffer.allocUnsafe(totalLength(chunks));
  let offset = 0;
  for (const chunk of chunks.splice(0)) {
    if (offset > 0 && turns.isSliceOver()) await turns.nextTurn();
    offset += chunk.copy(whole, offset);
  }
  return whole;
}
