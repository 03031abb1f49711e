/**
 * The FetchService port: a web server that answers every request with a body of its own, and counts payments
 * and parcels. The services of a shop answer for themselves.
 */
import { type Delivery, deliveryOfStatus } from '@stormglass/core';
import type { FetchOutcome, FetchService, Random } from '@stormglass/runtime';
import type { SentEntry, Served } from '../history/service-entries.ts';
import { askCarrier, CARRIER_URL } from './carrier.ts';
import { drawOne } from './draws.ts';
import type { EventQueue } from './event-queue.ts';
import { BILLS_URL, KEY_HEADER, PAYMENTS_URL } from './payments.ts';
import { askShop } from './shop.ts';

/** The longest outlasts the replacement of a worker, so that a new attempt meets a request in flight. */
const DELAYS_MS = [1, 5, 30, 150];

const broken = (message: string, delivery: Delivery): FetchOutcome => ({
  type: 'error',
  code: 'fetch-failed',
  message,
  delivery,
});

/** The outcome as the sender states it. */
function outcomeOf({ status, course }: Served, response: FetchOutcome): FetchOutcome {
  if (course === 'not connected') return broken('The connection was refused.', 'not-sent');
  if (course === 'redirected away')
    return {
      type: 'error',
      code: 'host-not-allowed',
      message: 'The host of the receipt is not listed.',
      delivery: 'acted',
    };
  if (status === undefined) return broken('No answer has come.', 'unknown');
  return { ...response, delivery: course === 'redirected' ? 'acted' : deliveryOfStatus(status) };
}

export function simFetchService(
  queue: EventQueue,
  random: Random,
  record: (entry: SentEntry) => void,
): FetchService {
  let count = 0;
  return {
    // A codec may change the order of a request's fields.
    digest: ({ method, url, headers, redirect, isBase64Encoded, body = '' }) =>
      JSON.stringify([method, url, headers, redirect, isBase64Encoded, body]),
    hmac: async () => ({ type: 'error', code: 'fetch-failed', message: 'There are no secrets.' }),
    send: ({ invocation: run, node: path }, request, { timeoutMs }) => {
      const { method, url, headers, body: paid = '' } = request;
      const atUs = queue.nowUs;
      count += 1;
      let body = `response ${count} at ${atUs}`;
      const served = askShop(queue, request);
      const drawnMs = drawOne(random, DELAYS_MS);
      const delayMs = served?.course === 'never answered' ? timeoutMs : drawnMs;
      if (served !== undefined) {
        record({ kind: 'charge', atUs, run, path, outcomeAtUs: atUs + 1000 * delayMs, ...served });
        body = String(served.receipt ?? '');
      } else if (url.startsWith(CARRIER_URL)) {
        body = askCarrier(queue, request);
        const name = url.slice(CARRIER_URL.length);
        if (method === 'POST') record({ kind: 'parcel', atUs, run, name });
      } else if (url.startsWith(BILLS_URL)) {
        const idempotencyKey = new Map(headers).get(KEY_HEADER) ?? '';
        record({
          kind: 'bill',
          atUs,
          name: url.slice(BILLS_URL.length),
          path,
          idempotencyKey,
          customer: paid,
        });
      } else if (url.startsWith(PAYMENTS_URL)) {
        const idempotencyKey = new Map(headers).get(KEY_HEADER) ?? '';
        record({ kind: 'payment', atUs, run, path, idempotencyKey, body: paid, response: body });
      } else record({ kind: 'outbound', atUs, invocation: run, url, body });
      const response: FetchOutcome = {
        type: 'response',
        status: served?.status ?? 200,
        statusText: 'OK',
        url,
        isRedirected: served?.course === 'redirected',
        headers: [],
        body,
        isBase64Encoded: false,
        bytes: body.length,
        delivery: 'acted',
      };
      const outcome = queue
        .wait(delayMs)
        .then(() => (served === undefined ? response : outcomeOf(served, response)));
      return { outcome, abort: () => undefined };
    },
  };
}
