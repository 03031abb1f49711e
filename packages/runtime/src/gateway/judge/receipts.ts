/**
 * Defines the receipts that the gateway gives a call along with a response. A commit that contains a receipt
 * accounts for that request (docs/internals/runs.md#accounting).
 */
import type { FetchOutcome } from '../../protocol/values/outbound.ts';

/** With these statuses, a service turns a request away before looking at its idempotency key. */
const TURNED_AWAY = new Set([401, 403, 408, 425, 429]);
/**
 * A service may return 409 while it is still processing the first request with the key, or after it has
 * acted.
 */
const CONFLICT = 409;

/**
 * Whether the outcome tells its call what has become of the request, however often that was sent. A server
 * error does not, since a service may act and then fail.
 */
export const isAnswer = (outcome: FetchOutcome): boolean =>
  outcome.type === 'response' &&
  outcome.delivery !== 'failed' &&
  (outcome.delivery === 'acted' ? outcome.status < 400 : !TURNED_AWAY.has(outcome.status));

/**
 * Whether the rejection proves that the service did not act on an earlier transmission either. If it had, it
 * would have repeated its first response.
 */
export const isFinalRejection = (outcome: FetchOutcome): boolean =>
  outcome.type === 'response' &&
  outcome.delivery === 'rejected' &&
  outcome.status !== CONFLICT &&
  isAnswer(outcome);

const LOOKUP_RECEIPT = /^lookup (?<lookup>\S+) (?<upTo>\d+)$/u;

/**
 * The receipt names the last transmission before the lookup, since a lookup says nothing about later
 * transmissions.
 */
export const receiptOfLookup = (lookup: string, upTo: number): string => `lookup ${lookup} ${upTo}`;

/** For each lookup among the receipts, the ordinal of the last transmission before it. */
export function lookupsIn(receipts: readonly string[]): ReadonlyMap<string, number> {
  const lookups = new Map<string, number>();
  for (const receipt of receipts) {
    const { lookup, upTo } = LOOKUP_RECEIPT.exec(receipt)?.groups ?? {};
    if (lookup !== undefined) lookups.set(lookup, Math.max(lookups.get(lookup) ?? 0, Number(upTo)));
  }
  return lookups;
}
