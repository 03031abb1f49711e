/**
 * Recognizes the HTTP headers that carry an idempotency key. The gateway and the studio both use this.
 */

/** Services spell it `Idempotency-Key`, `X-Idempotency-Key` or `Idempotence-Key`, and PayPal has its own. */
const IDEMPOTENCY_HEADER = /idempoten(?:cy|ce)[-_]?(?:key|token)$|^paypal-request-id$/iu;

export const isIdempotencyHeader = (name: string): boolean => IDEMPOTENCY_HEADER.test(name);
