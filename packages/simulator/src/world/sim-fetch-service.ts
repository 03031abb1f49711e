/**
 * The FetchService port: a web server that answers every request with a body of its own, and counts payments.
 */
import type { FetchOutcome, FetchService, Random } from '@stormglass/runtime';
import type { SentEntry } from '../history/service-entries.ts';
import { drawOne } from './draws.ts';
import type { EventQueue } from './event-queue.ts';
import { KEY_HEADER, PAYMENTS_URL } from './payments.ts';

/** The longest outlasts the replacement of a worker, so that a new attempt meets a request under way. */
const DELAYS_MS = [1, 5, 30, 150];

export function simFetchService(
  queue: EventQueue,
  random: Random,
  record: (entry: SentEntry) => void,
): FetchService {
  let count = 0;
  return {
    digest: (request) => JSON.stringify(request),
    hmac: async () => ({ type: 'error', code: 'fetch-failed', message: 'There are no secrets.' }),
    send: ({ invocation, node: path }, { url, headers, body: paid = '' }) => {
      count += 1;
      const body = `response ${count} at ${queue.nowUs}`;
      const atUs = queue.nowUs;
      const key = new Map(headers).get(KEY_HEADER) ?? '';
      record(
        url.startsWith(PAYMENTS_URL)
          ? {
              kind: 'payment',
              atUs,
              run: invocation,
              path,
              idempotencyKey: key,
              body: paid,
              response: body,
            }
          : { kind: 'outbound', atUs, invocation, url, body },
      );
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
