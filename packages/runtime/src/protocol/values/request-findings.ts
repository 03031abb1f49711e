/**
 * The warnings by which the judge marks a run. A scheduler writes them, or the controller in its place.
 */
import { topNodeOf } from '@stormglass/core';
import type { RequestFinding } from './keyed-requests.ts';

const HOSTS_MAX = 5;

export const OWN_KEY = "Make the idempotency key from an id of your own, such as the invoice's";

const FINDINGS: Readonly<Record<RequestFinding['kind'], (request: string) => string>> = {
  moved: (request) =>
    `The run has sent ${request} under another idempotency key than before. The service may have acted twice. ${OWN_KEY}.`,
  'reused-key': (request) =>
    `The run has sent ${request} with an idempotency key that has gone with another request before. The ` +
    `service may have taken it for a repeat, and not have acted. ${OWN_KEY}, and keep the time and random values out of URL and body.`,
  'after-doubt': (request) =>
    `The run has repeated ${request} under another idempotency key, after no answer or a server's error. The service may have acted twice. ${OWN_KEY}.`,
  unknown: (request) =>
    `The requests of the failed run were not kept, so nothing shows that the key of ${request} still stands for the same thing. Check the service's records.`,
  open: (request) =>
    `An earlier attempt or run has sent ${request} with an idempotency key, and this one has ended without making it again. ` +
    "The service may have acted on something that the run has not committed. Check the service's records.",
};

/** The fields of one line of the log for each host. */
export const linesOfFindings = (findings: readonly RequestFinding[]) =>
  [...Map.groupBy(findings, ({ host }) => host)].slice(0, HOSTS_MAX).flatMap(([host, all]) => {
    const [first] = all;
    if (first === undefined) return [];
    const { size } = new Set(all.filter(({ kind }) => kind === first.kind).map(({ node }) => node));
    const more = size === 1 ? '' : ` and ${size - 1} more`;
    const text = FINDINGS[first.kind](`a ${first.method} of ${first.node}${more} to ${host}`);
    return [{ node: topNodeOf(first.node), text, repeatedRequest: { host } }];
  });
