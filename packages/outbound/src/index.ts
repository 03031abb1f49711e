/**
 * Sends the requests of functions, and keeps their secrets out of everything else.
 */
export { normalEntry } from './base/host-pattern.ts';
export type { ProxySettings } from './network/proxies.ts';
export { Masking } from './secrets/masking.ts';
export { canBeFound } from './secrets/redaction.ts';
export { Sealer } from './secrets/sealer.ts';
export { secretNotFound, Secrets } from './secrets/secrets.ts';
export { connectOutbound } from './service/connect-outbound.ts';
export { OutboundHosts } from './service/outbound-hosts.ts';
export { type OutboundSettings, ServerOutbound } from './service/server-outbound.ts';
