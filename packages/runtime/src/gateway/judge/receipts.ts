/**
 * The receipts that the gateway gives a call with an answer. A commit that has one accounts for its request
 * (docs/internals/runs.md#accounting).
 */
import { deliveryOf } from '@stormglass/core';
import type { FetchOutcome } from '../../protocol/values/outbound.ts';

/** With these a service turns a request away before it looks at its key. */
const TURNED_AWAY = new Set([401, 403, 408, 425, 429, 503]);
/** A service may answer so while it still works on the first request with the key, or after it has acted. */
const CONFLICT = 409;

/** Whether the outcome tells its call what has become of the request, however often that was sent. */
export const isAnswer = (outcome: FetchOutcome): boolean =>
  outcome.type === 'response' &&
  (deliveryOf(outcome) === 'acted' ? outcome.status < 400 : !TURNED_AWAY.has(outcome.status));

/** Whether the service has not acted on an earlier sending either, since it would repeat that answer. */
export const isFinalRejection = (outcome: FetchOutcome): boolean =>
  outcome.type === 'response' &&
  deliveryOf(outcome) === 'rejected' &&
  outcome.status !== CONFLICT &&
  isAnswer(outcome);

const LOOKUP_RECEIPT = /^lookup (?<lookup>\S+) (?<upTo>\d+)$/u;

/** It names the last sending before the lookup, since a lookup says nothing about a later one. */
export const receiptOfLookup = (lookup: string, upTo: number): string => `lookup ${lookup} ${upTo}`;

/** For each lookup among the receipts, the ordinal of the last sending that it has followed. */
export function lookupsIn(receipts: readonly string[]): ReadonlyMap<string, number> {
  const lookups = new Map<string, number>();
  for (const receipt of receipts) {
    const { lookup, upTo } = LOOKUP_RECEIPT.exec(receipt)?.groups ?? {};
    if (lookup !== undefined) lookups.set(lookup, Math.max(lookups.get(lookup) ?? 0, Number(upTo)));
  }
  return lookups;
}
