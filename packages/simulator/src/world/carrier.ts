/**
 * The service that takes no idempotency key and can be asked, and a function's side of it. It books a parcel
 * for every POST, as soon as that arrives.
 */
import type { FetchRequest } from '@stormglass/runtime';
import type { EventQueue } from './event-queue.ts';
import type { ScriptRun } from './script.ts';

export const CARRIER_URL = 'https://carrier.example/parcels/';

/** By simulated world, since all its machines reach the one carrier. */
const ledgers = new WeakMap<EventQueue, string[]>();

/** Returns the body of the response: how many parcels have the request's reference. */
export function askCarrier(world: EventQueue, { method, url }: FetchRequest): string {
  const ledger = ledgers.get(world) ?? [];
  ledgers.set(world, ledger);
  if (method === 'POST') ledger.push(url);
  return String(ledger.filter((one) => one === url).length);
}

function* request(id: number, method: string, reference: string, body?: string): ScriptRun<number> {
  const url = CARRIER_URL + reference;
  const head = { method, url, headers: [], isBase64Encoded: false, redirect: 'follow' as const };
  const reply = yield { type: 'fetch', id, request: { ...head, ...(body && { body }) } };
  if (reply.status === 'fetched' && reply.outcome.type === 'response')
    return Number(reply.outcome.body);
  throw new Error(`The carrier has not answered the ${method}.`);
}

export function* book(reference: string, body?: string): ScriptRun<void> {
  yield* request(1, 'POST', reference, body);
}

/** Asks first, as docs/guides/effects.md advises. */
export function* bookUnlessBooked(reference: string): ScriptRun<void> {
  if ((yield* request(0, 'GET', reference)) === 0) yield* book(reference);
}
