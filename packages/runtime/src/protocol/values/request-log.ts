/**
 * A log of the unsafe requests made by a run and by the runs that it retries. It feeds the `requests` port of
 * the run's failure handler (docs/internals/runs.md#families-and-handlers), and passes from segment to
 * segment as JSON text.
 */
import type { RequestEffect } from '@stormglass/contract';
import {
  countDeliveries,
  deliveries,
  type EncodedValue,
  type InvocationId,
  segmentOfId,
  withoutCallKey,
} from '@stormglass/core';
import * as z from 'zod';
import { migrateLoggedRequest } from '@stormglass/migrations';
import { LOGGED_RESULTS_LENGTH_MAX } from '../../limits.ts';

const loggedRequest = z.object({
  node: z.string(),
  method: z.string(),
  url: z.string(),
  /** Empty for a request without an idempotency key. */
  key: z.string(),
  /** A status, or the code of an error. */
  outcome: z.union([z.number(), z.string()]),
  delivery: z.enum(deliveries),
});

/** The unsafe requests of one segment across all its attempts, and the results of their calls by path. */
export const segmentRequests = z.object({
  requests: z.array(z.preprocess(migrateLoggedRequest, loggedRequest)),
  results: z.array(z.tuple([z.string(), z.string()])),
});
export type SegmentRequests = z.infer<typeof segmentRequests>;

const requestLog = segmentRequests.extend({
  requests: z.array(
    z.preprocess(
      migrateLoggedRequest,
      loggedRequest.extend({ invocation: z.string(), isCommitted: z.boolean() }),
    ),
  ),
});

export const EMPTY_REQUEST_LOG = JSON.stringify({ requests: [], results: [] });

/** The maximum length of a log that an event may carry. */
const KEPT_LENGTH_MAX = 1024 * 1024;

interface SegmentEnd {
  readonly invocation: InvocationId;
  /** A checkpoint or a `cloud.commit()` has followed the requests, so no retry makes their calls again. */
  readonly isCommitted: boolean;
}

/** Appends a segment's requests to the log. */
export function withSegmentRequests(
  log: string | undefined,
  own: SegmentRequests | undefined,
  { invocation, isCommitted }: SegmentEnd,
): string {
  if (own === undefined || own.requests.length === 0) return log ?? EMPTY_REQUEST_LOG;
  const before = requestLog.parse(JSON.parse(log ?? EMPTY_REQUEST_LOG));
  const origin = { invocation: segmentOfId(invocation).run, isCommitted };
  let length = 0;
  const results = [...new Map([...before.results, ...own.results])].filter(([, text]) => {
    const fits = length + text.length <= LOGGED_RESULTS_LENGTH_MAX;
    if (fits) length += text.length;
    return fits;
  });
  const requests = [
    ...before.requests,
    ...own.requests.map((request) => ({ ...request, ...origin })),
  ];
  return JSON.stringify({ requests, results });
}

/** The field `requestLog` for the end of a failed run. */
export const keptRequestLog = (log: string | undefined): { requestLog?: string } =>
  log === undefined ? {} : { requestLog: log.length <= KEPT_LENGTH_MAX ? log : '' };

/**
 * Classifies the idempotency key of these requests. A key is known to be constant only if it
 * is a `cloud.invocation.key` or if two runs have both sent it.
 */
export function keyKindOf(
  sent: readonly { readonly key?: string | undefined; readonly invocation: string }[],
  firstRun: InvocationId,
): RequestEffect['idempotencyKey'] {
  const [key, ...others] = new Set(sent.map((one) => one.key));
  if (others.length > 0) return 'changed';
  if (!key) return 'none';
  const isOfTwoRuns = new Set(sent.map(({ invocation }) => invocation)).size > 1;
  return isOfTwoRuns || withoutCallKey(key, firstRun) === '' ? 'constant' : 'unproven';
}

/** The value of the port `requests`: the entries of `/effects`, each with the result of its call. */
export function listOfRequests(log: string, firstRun: InvocationId): EncodedValue {
  const { requests, results } = requestLog.parse(JSON.parse(log));
  const resultOf = new Map(results);
  const groups = Map.groupBy(requests, ({ node, method, url }) => `${node} ${method} ${url}`);
  const entries = [...groups.values()].flatMap((sent) => {
    const last = sent.at(-1);
    if (last === undefined) return [];
    const { node, method, url } = last;
    const effect: RequestEffect = {
      ...{ node, method, url, isSafe: false, count: sent.length },
      outcomes: Array.from(
        Map.groupBy(sent, ({ outcome }) => outcome),
        ([outcome, { length: count }]) =>
          typeof outcome === 'number' ? { status: outcome, count } : { error: outcome, count },
      ),
      deliveries: countDeliveries(sent.map(({ delivery }) => delivery)),
      invocations: [...new Set(sent.map(({ invocation }) => invocation))],
      idempotencyKey: keyKindOf(sent, firstRun),
      mayRepeat: !last.isCommitted,
    };
    const [text, result] = [JSON.stringify(effect), resultOf.get(node)];
    return result === undefined ? text : `${text.slice(0, -1)},"result":${result}}`;
  });
  return `[${entries.join()}]`;
}
