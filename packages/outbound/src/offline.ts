/**
 * The entry for `stormglass/testing`, which answers requests itself. Its build must not reach the network's
 * code.
 */
export { FetchError } from './base/fetch-error.ts';
export { hmacOf } from './secrets/hmac.ts';
export { substitute } from './secrets/substitution.ts';
export { connectOutbound } from './service/connect-outbound.ts';
