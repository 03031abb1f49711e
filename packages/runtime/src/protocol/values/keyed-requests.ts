/**
 * The unsafe requests that a run may still repeat (docs/internals/runs.md#the-repeat-guard). Each has a key:
 * its idempotency key, or one that the repeat guard makes up. They pass to the next segment, and to a retry,
 * as JSON text.
 */
import { keyOrigins, mismatchRules } from '@stormglass/core';
import * as z from 'zod';
import {
  migrateFinding,
  migrateKeptRequest,
  migrateKeyedRequests,
  migrateMark,
} from '@stormglass/migrations';
import { KEYED_REQUESTS_LENGTH_MAX } from '../../limits.ts';
import { givenOutcomes } from './given.ts';
import { fetchOutcome } from './outbound.ts';

/** A request as it is shown to users. The strings are truncated like previews. */
const shownRequest = z.object({
  /** The name of the request's call. Each part of the name that is in its nth retry is followed by `~n`. */
  call: z.string(),
  method: z.string(),
  url: z.string(),
  /** Empty if the request has none. */
  idempotencyKey: z.string(),
  /** Kept only with `"onMismatch": "stop"`, and only if the body is text. */
  body: z.string().optional(),
});
export type ShownRequest = z.infer<typeof shownRequest>;

/**
 * The ways in which a request can conflict with an earlier request.
 *
 * - `moved`: it has the same content but a different key.
 * - `reused-key`: it has the same key but different content.
 * - `replaced`: after a restart, its call sends it in place of a request that has been answered.
 * - `after-doubt`: it repeats a request whose outcome is unknown, under a different key or without one.
 * - `unknown`: not all earlier requests were kept, so a conflict cannot be ruled out.
 */
export const mismatchKind = z.enum(['moved', 'reused-key', 'replaced', 'after-doubt', 'unknown']);
export type MismatchKind = z.infer<typeof mismatchKind>;

export const keyedRequest = shownRequest.extend({
  host: z.string(),
  /** The digest of method, URL and body, without the text of any `cloud.invocation.key`. */
  digest: z.string(),
  /** The digest including those keys. Present only if the URL or body contains any. */
  exactDigest: z.string().optional(),
  /** A digest of its host and its key. */
  key: z.string(),
  /** The request has no idempotency key, so the service cannot recognize a repeat. */
  isKeyless: z.boolean().optional(),
  /** Later runs get its response too, until one of them commits it. */
  isOnce: z.boolean().optional(),
  /** The path from which its call's key is derived, if that is not the call's own path. */
  keyPath: z.string().optional(),
  /** If the request is sent under an earlier request's idempotency key: the `key` that its call gave it. */
  lentTo: z.string().optional(),
  /** The key contains a `cloud.invocation.key`, so it identifies a position in the run. */
  hasCallKey: z.boolean(),
  /** `drawn` if the key is random, so that a retry has another one for the same operation. */
  idempotencyKeys: z.enum(keyOrigins).optional(),
  /** A digest of the URL of the last safe request to the same host before this request. */
  question: z.string().optional(),
  /** The path of the outermost enclosing call that has a `retry`. */
  retriedIn: z.string().optional(),
  /** A 2xx response is kept for another call to reuse. Older records of a run with `"send"` lack it. */
  keepsResponse: z.boolean().optional(),
  /** Set if the request was sent despite a mismatch. `of` is the id of the earlier request. */
  mismatch: z.object({ kind: mismatchKind, of: z.string().optional() }).optional(),
});
export type KeyedRequest = z.infer<typeof keyedRequest>;

/** How a call used an earlier request: it repeated the request, or only reused its response (`lent`). */
const holding = z.enum(['repeated', 'lent']);

/** Records that an attempt used an earlier request without sending it. */
export const requestClaim = z.object({
  attempt: z.string(),
  /** The id of the request. */
  of: z.string(),
  call: z.string(),
  retriedIn: z.string().optional(),
  /**
   * `asked`: the lookup that preceded the request was sent again. `next-try` refers to no request. It means
   * that `call` has begun, so the requests of its earlier tries are open again.
   */
  how: z.enum([...holding.options, 'asked', 'next-try']),
  /**
   * The `key` of the request that received the response. Set with `lent`, or if that key is a different call
   * key.
   */
  lentTo: z.string().optional(),
});
export type RequestClaim = z.infer<typeof requestClaim>;

const keptRequest = keyedRequest.extend({
  /**
   * The combined outcome of all times the request was sent. `refused` covers the deliveries `not-sent` and
   * `rejected`, and `unknown` covers `unknown` and `failed`.
   */
  outcome: z.enum(['acted', 'unknown', 'refused']),
  status: z.number().optional(),
  /** How often the request was sent, if that is known. */
  timesSent: z.number().optional(),
  response: fetchOutcome.optional(),
  /**
   * The request's last call did not learn the outcome, because it ended before the response or received an
   * error.
   */
  isUnheard: z.boolean().optional(),
  /** The request was rejected, and the same attempt then sent corrected content under its key. */
  isMended: z.boolean().optional(),
  wasAsked: z.boolean().optional(),
  /**
   * With the outcome `unknown`: the service has since rejected the request for good, or has only ever
   * answered 503.
   */
  denial: z.enum(['rejected', 'unavailable']).optional(),
  /** The request needs no action. */
  isAccountedFor: z.boolean(),
  /** A checkpoint has already reported the request, which gave its run an entry in *To do*. */
  isTold: z.boolean().optional(),
  /** Set if a checkpoint has committed a call that used the request. `call` then names that call. */
  committed: holding.optional(),
  /** A node's `retry` has replaced that call, and its later try has not used the request yet. */
  isReopened: z.boolean().optional(),
});
export type KeptRequest = z.infer<typeof keptRequest>;

/**
 * A reason for the `repeated-request` mark. It is a kind of mismatch, or one of these:
 *
 * - `open`: an earlier attempt, try or run sent the request, and the last did not.
 * - `uncommitted`: the service acted, but no call that knew this was committed.
 * - `unanswered`: the service may have acted, and no committed call knows whether it did.
 */
const requestFinding = z.object({
  kind: z.enum([...mismatchKind.options, 'open', 'uncommitted', 'unanswered']),
  node: z.string(),
  method: z.string(),
  host: z.string(),
  id: z.string(),
  /** The idempotency key as shown to users. Empty if it is unknown, or if there is none. */
  key: z.string(),
  /** Absent if it is unknown. */
  hasCallKey: z.boolean().optional(),
  /** These three are as in the request. */
  isKeyless: z.boolean().optional(),
  status: z.number().optional(),
  timesSent: z.number().optional(),
  /**
   * For `moved`, while the run continues: the id of the equal open request. If a later segment makes that
   * request too, the two were separate operations, and the finding is withdrawn.
   */
  clearedBy: z.string().optional(),
  /** An earlier segment has already reported the finding. */
  isTold: z.boolean().optional(),
});
export type RequestFinding = z.infer<typeof requestFinding>;

const migratedFinding = z.preprocess(migrateFinding, requestFinding);

/** Each kind puts a run into *To do*. */
export const findingKinds = requestFinding.shape.kind.options;

/** The repeat guard's findings at the end of a segment. */
export const findings = z.object({
  /** Findings that no later segment can clear, unless they have `clearedBy`. */
  mismatches: z.array(migratedFinding),
  /** The requests that need attention and whose calls cannot run again. */
  unaccounted: z.array(migratedFinding),
  /** The ids of findings that a checkpoint reported and that need no action any more. */
  withdrawn: z.array(z.string()),
});
export type Findings = z.infer<typeof findings>;

/** The findings about one host, as shown in the run's entry in *To do*. */
export const requestMark = z.preprocess(
  migrateMark,
  z.object({
    host: z.string(),
    node: z.string(),
    message: z.string(),
    /** The ids of the findings. */
    cases: z.array(z.string()),
    /** The message is about a request of an abandoned attempt, try or run. */
    isAbandoned: z.boolean(),
    /** Declaring the host harmless is a remedy, which `message` leaves out. */
    mayBeHarmless: z.boolean().optional(),
    /** The stored key whose conflict made the run abandon that attempt. */
    conflictKey: z.string().optional(),
  }),
);
export type RequestMark = z.infer<typeof requestMark>;

/** Describes how a segment ended: which attempt produced its answer, and what the answer says. */
export const segmentEnd = z.object({
  attempt: z.string(),
  checkpoint: givenOutcomes.optional(),
  hasFailed: z.boolean(),
  /** The receipts that the attempt committed. Absent if they are unknown. */
  receipts: z.array(z.string()).optional(),
});
export type SegmentEnd = z.infer<typeof segmentEnd>;

const stoppedRequest = z.object({
  kind: mismatchKind,
  request: shownRequest,
  earlier: shownRequest.extend({ status: z.number().optional() }).optional(),
  remedy: z.string(),
});
export type StoppedRequest = z.infer<typeof stoppedRequest>;

const keptKeyedRequests = z.object({
  requests: z.array(z.preprocess(migrateKeptRequest, keptRequest)).default([]),
  /** The findings of committed segments. The run, or its retry, reports them again at its end. */
  findings: z.array(migratedFinding).optional(),
  /** The ids of the most recent committed requests with a user-chosen key. Repeating them needs no action. */
  accounted: z.array(z.string()).optional(),
  /** Some requests are missing. */
  isIncomplete: z.boolean().optional(),
  /** The dry runs whose requests have already been added. */
  dryRuns: z.array(z.string()).optional(),
  /** The request at which the run has stopped. */
  stopped: stoppedRequest.optional(),
});
export type KeptKeyedRequests = z.infer<typeof keptKeyedRequests>;

export const NO_KEYED_REQUESTS = '{}';
export const UNKNOWN_KEYED_REQUESTS = '{"isIncomplete":true}';

export const parseKeyedRequests = (text: string | undefined): KeptKeyedRequests =>
  keptKeyedRequests.parse(migrateKeyedRequests(JSON.parse(text ?? NO_KEYED_REQUESTS)));

/** Drops the largest responses until `excess` characters have been saved. */
function withFewerResponses(all: KeptRequest[], excess: number): KeptRequest[] {
  const dropped = new Set<KeptRequest>();
  const sized = all.flatMap((request) =>
    request.response === undefined
      ? []
      : { one: request, length: JSON.stringify(request.response).length },
  );
  let left = excess;
  for (const { one: request, length } of sized.toSorted((a, b) => b.length - a.length)) {
    if (left <= 0) break;
    dropped.add(request);
    left -= length;
  }
  return all.map((one) => (dropped.has(one) ? { ...one, response: undefined } : one));
}

/**
 * The steps for shortening the serialized requests. Each step loses more information than the step before.
 */
const SHORTER: readonly ((all: KeptRequest[], excess: number) => KeptRequest[])[] = [
  (all) => all,
  (all) => all.map((one) => ({ ...one, body: undefined })),
  withFewerResponses,
  (all) => all.map((one) => ({ ...one, url: '', idempotencyKey: '' })),
  (all) =>
    all.filter(
      (one) => one.committed === undefined || one.isReopened === true || !one.isAccountedFor,
    ),
];

export function textOfKeyedRequests(kept: KeptKeyedRequests): string {
  let { requests } = kept;
  let excess = 0;
  for (const shorter of SHORTER) {
    requests = shorter(requests, excess);
    const text = JSON.stringify({ ...kept, requests: requests.length > 0 ? requests : undefined });
    excess = text.length - KEYED_REQUESTS_LENGTH_MAX;
    if (excess <= 0) return text;
  }
  return JSON.stringify({ ...kept, requests: undefined, isIncomplete: true });
}

/**
 * Merges two records of the same segment end. A request that appears in both counts once when the result is
 * read.
 */
export function joinKeyedRequests(earlier: string, later: string): string {
  const [first, last] = [parseKeyedRequests(earlier), parseKeyedRequests(later)];
  return textOfKeyedRequests({
    ...first,
    ...last,
    requests: [...last.requests, ...first.requests],
  });
}

/** Adds the requests of a dry run to the record of the failed run whose idempotency keys it used. */
export function withDryRunRequests(text: string | undefined, dryRun: string, own: string): string {
  const kept = parseKeyedRequests(text);
  const { dryRuns = [] } = kept;
  const requests = [...kept.requests, ...parseKeyedRequests(own).requests];
  return textOfKeyedRequests(
    dryRuns.includes(dryRun) ? kept : { ...kept, requests, dryRuns: [...dryRuns, dryRun] },
  );
}

/**
 * Masks the record for the history. A response that masking would change is dropped instead, since a retry
 * must not continue with an altered response.
 * @param hasBodies whether the run's bodies may be recorded
 */
export function maskKeyedRequests(
  text: string,
  hide: (text: string) => string,
  hasBodies: boolean,
): string {
  const kept = parseKeyedRequests(text);
  const shown = <One extends ShownRequest>(request: One): One => ({
    ...request,
    url: hide(request.url),
    idempotencyKey: hide(request.idempotencyKey),
    body: hasBodies && request.body !== undefined ? hide(request.body) : undefined,
  });
  const isPlain = (response: KeptRequest['response']): boolean =>
    hasBodies &&
    response?.type === 'response' &&
    [response.url, response.statusText, response.body, ...response.headers.flat()].every(
      (one) => hide(one) === one,
    );
  const hidden = (finding: RequestFinding): RequestFinding => ({
    ...finding,
    host: hide(finding.host),
    key: hide(finding.key),
  });
  const { stopped } = kept;
  return textOfKeyedRequests({
    ...kept,
    requests: kept.requests.map((request) => ({
      ...shown(request),
      host: hide(request.host),
      response: isPlain(request.response) ? request.response : undefined,
    })),
    findings: kept.findings?.map(hidden),
    stopped: stopped && {
      ...stopped,
      request: shown(stopped.request),
      earlier: stopped.earlier && shown(stopped.earlier),
    },
  });
}

/** The inputs with which the repeat guard checks the requests of one try of a segment. */
export const judgeTerms = z.object({
  onMismatch: z.enum(mismatchRules),
  /** The requests of earlier segments and runs. */
  earlier: z.string().optional(),
  tryNumber: z.number().optional(),
  /** The stored key whose conflict has restarted the run, by its name in the space. */
  conflictKey: z.string().optional(),
});
export type JudgeTerms = z.infer<typeof judgeTerms>;

/**
 * Identifies an attempt within its segment. The try number is needed because attempt numbers start at 1 again
 * after a crash.
 */
export const attemptTagOf = (tryNumber: number | undefined, attempt: number): string =>
  `${tryNumber ?? 0}/${attempt}`;

export const tryNumberOf = (attemptTag: string): number => Number.parseInt(attemptTag, 10);
