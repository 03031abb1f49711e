/**
 * Classifies whether a service may have acted on an outbound request. Only the sender sees every hop of a
 * request, so the sender records this and all other code reads it
 * (docs/reference/effects.md#every-request-is-accounted-for).
 */

/**
 * - `not-sent`: its lookup, connection or handshake failed, or it was not allowed.
 * - `rejected`: it got a 4xx, a 301 that was not followed, or with `judgeBody` a refusal in its body.
 * - `failed`: it got a 5xx.
 * - `unknown`: it was sent, and got no answer.
 * - `acted`: it got anything else. A redirect counts, whatever follows it, except for 307 and 308.
 */
export const deliveries = ['not-sent', 'rejected', 'failed', 'unknown', 'acted'] as const;
export type Delivery = (typeof deliveries)[number];

export function deliveryOfStatus(status: number): Delivery {
  if (status >= 500) return 'failed';
  return status >= 400 ? 'rejected' : 'acted';
}

export const mayHaveActed = (delivery: Delivery): boolean =>
  delivery !== 'not-sent' && delivery !== 'rejected';

const NOT_ALLOWED = new Set(['host-not-allowed', 'secret-not-allowed', 'secret-not-found']);

interface RequestEnd {
  readonly status?: number | undefined;
  /** The error code, if the request failed. */
  readonly code?: string | undefined;
}

/** The delivery of a request of which only the last hop is known, such as a mocked one. */
export function deliveryOfLastHop({ status, code = '' }: RequestEnd): Delivery {
  if (status !== undefined) return deliveryOfStatus(status);
  return NOT_ALLOWED.has(code) ? 'not-sent' : 'unknown';
}

/** The number of requests with each delivery. */
export function countDeliveries(all: readonly Delivery[]): Record<Delivery, number> {
  const counts = { 'not-sent': 0, rejected: 0, failed: 0, unknown: 0, acted: 0 };
  for (const delivery of all) counts[delivery] += 1;
  return counts;
}
