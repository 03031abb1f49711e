/** The headers in which services take an idempotency key, for the gateway and for the studio. */

/** Services spell it `Idempotency-Key`, `X-Idempotency-Key` or `Idempotence-Key`, and PayPal has its own. */
const IDEMPOTENCY_HEADER = /idempoten(?:cy|ce)[-_]?(?:key|token)$|^paypal-request-id$/iu;

export const isIdempotencyHeader = (name: string): boolean => IDEMPOTENCY_HEADER.test(name);
