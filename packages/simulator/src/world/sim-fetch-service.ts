/**
 * The FetchService port: a web server that answers every request with a body of its own.
 */
import type { InvocationId } from '@stormglass/core';
import type { FetchOutcome, FetchService, Random } from '@stormglass/runtime';
import { drawOne } from './draws.ts';
import type { EventQueue } from './event-queue.ts';

/** The longest outlasts the replacement of a worker, so that a new attempt meets a request under way. */
const DELAYS_MS = [1, 5, 30, 150];

export function simFetchService(
  queue: EventQueue,
  random: Random,
  onSent: (sent: { invocation: InvocationId; url: string; body: string }) => void,
): FetchService {
  let count = 0;
  return {
    digest: ({ method, url }) => `${method} ${url}`,
    hmac: async () => ({ type: 'error', code: 'fetch-failed', message: 'There are no secrets.' }),
    send: ({ invocation }, { url }) => {
      count += 1;
      const body = `response ${count} at ${queue.nowUs}`;
      onSent({ invocation, url, body });
      const response: FetchOutcome = {
        type: 'response',
        status: 200,
        statusText: 'OK',
        url,
        isRedirected: false,
        headers: [],
        body,
        isBase64Encoded: false,
        bytes: body.length,
      };
      const outcome = queue.wait(drawOne(random, DELAYS_MS)).then(() => response);
      return { outcome, abort: () => undefined };
    },
  };
}
