/**
 * The unsafe requests with an idempotency key that a run may still repeat
 * (docs/internals/runs.md#the-repeat-guard). They pass to the next segment, and to a retry, as JSON text.
 */
import { keyOrigins, mismatchRules } from '@stormglass/core';
import * as z from 'zod';
import { KEYED_REQUESTS_LENGTH_MAX } from '../../limits.ts';
import { givenOutcomes } from './given.ts';
import { fetchOutcome } from './outbound.ts';

/** A request as a person sees it. The texts are cut like previews. */
const shownRequest = z.object({
  /** The name of its call, which has `~n` after each part that is in its nth retry. */
  call: z.string(),
  method: z.string(),
  url: z.string(),
  idempotencyKey: z.string(),
  /** Only with `"onMismatch": "stop"`, and only text. */
  body: z.string().optional(),
});
export type ShownRequest = z.infer<typeof shownRequest>;

/**
 * The ways in which a request does not fit an earlier one.
 * - `moved`: it has that one's content, and another key.
 * - `reused-key`: it has that one's key, and another content.
 * - `after-doubt`: it repeats, under another key, one of the same attempt whose outcome is unknown.
 * - `unknown`: not all earlier ones were kept.
 */
export const mismatchKind = z.enum(['moved', 'reused-key', 'after-doubt', 'unknown']);
export type MismatchKind = z.infer<typeof mismatchKind>;

export const keyedRequest = shownRequest.extend({
  host: z.string(),
  /** The digest of method, URL and body, without the text of any `cloud.invocation.key`. */
  digest: z.string(),
  /** The digest with those texts, if it has any. */
  exactDigest: z.string().optional(),
  /** A digest of its host and its key. */
  key: z.string(),
  /** The key contains a `cloud.invocation.key`, so it names a place in the run. */
  hasCallKey: z.boolean(),
  /** The setting of its function. */
  idempotencyKeys: z.enum(keyOrigins).optional(),
  /** A digest of the URL of the last safe request to its host before it. */
  question: z.string().optional(),
  /** The path of the outermost call around it that has a `retry`. */
  retriedIn: z.string().optional(),
  /** Its run is one that stops at a mismatch, so another call may get its 2xx response. */
  keepsResponse: z.boolean().optional(),
  /** It has left although it did not fit. `of` is the id of the earlier request. */
  mismatch: z.object({ kind: mismatchKind, of: z.string().optional() }).optional(),
});
export type KeyedRequest = z.infer<typeof keyedRequest>;

/** The ways in which a call has an earlier request: it has made that again, or has only got its response. */
const holding = z.enum(['repeated', 'lent']);

/** The record of an attempt that has dealt with an earlier request without sending it. */
export const requestClaim = z.object({
  attempt: z.string(),
  /** The id of the request. */
  of: z.string(),
  call: z.string(),
  retriedIn: z.string().optional(),
  /**
   * `asked`: the service was asked again what had led up to the request. `next-try` names no request: `call`
   * has begun, so those of its earlier tries are open.
   */
  how: z.enum([...holding.options, 'asked', 'next-try']),
  /**
   * The `key` of the request that has received the response, if that is another key of a call, or with
   * `lent`.
   */
  lentTo: z.string().optional(),
  /** The call's own key as a person sees it, if that is another, and may stand for another thing. */
  otherKey: z.string().optional(),
});
export type RequestClaim = z.infer<typeof requestClaim>;

const keptRequest = keyedRequest.extend({
  /**
   * Over all its sendings. `refused`: the delivery `not-sent` or `rejected`. `unknown`: that, or `failed`.
   */
  outcome: z.enum(['acted', 'unknown', 'refused']),
  status: z.number().optional(),
  response: fetchOutcome.optional(),
  /**
   * Its last call has not learnt that outcome: it has ended before the response, or has received an error.
   */
  isUnheard: z.boolean().optional(),
  /** It was refused, and its attempt has sent another under its key. */
  isMended: z.boolean().optional(),
  wasAsked: z.boolean().optional(),
  /** With the outcome `unknown`: the service has since `rejected` it for good, or has only answered 503. */
  denial: z.enum(['rejected', 'unavailable']).optional(),
  /** It needs no action. If absent, as up to 1.2.0, that holds of the `committed` ones. */
  isAccountedFor: z.boolean().optional(),
  /** A checkpoint has given its run an entry for it. */
  isTold: z.boolean().optional(),
  /** Set if a call that a checkpoint has committed has it. `call` then names that call. */
  committed: holding.optional(),
  lentTo: z.string().optional(),
});
export type KeptRequest = z.infer<typeof keptRequest>;

/**
 * A reason for the mark `repeated-request`: a mismatch, or one of these.
 * - `reused-response`: a call with `otherKey` has received its response, and its function has not said that
 *   it may.
 * - `open`: an earlier attempt, try or run has sent it, and the last has not.
 * - `uncommitted`: the service has acted, and no call that knew of that was committed.
 * - `unanswered`: the service may have acted, and no committed call knows.
 */
const requestFinding = z.object({
  kind: z.enum([...mismatchKind.options, 'reused-response', 'open', 'uncommitted', 'unanswered']),
  node: z.string(),
  method: z.string(),
  host: z.string(),
  /** The next three are absent in the texts of 1.2.0. `key` is the one that a person sees. */
  id: z.string().optional(),
  key: z.string().optional(),
  hasCallKey: z.boolean().optional(),
  otherKey: z.string().optional(),
  /** An earlier segment has told of it. */
  isTold: z.boolean().optional(),
});
export type RequestFinding = z.infer<typeof requestFinding>;

/** Each kind puts a run into *To do*, so a released edition can get no further one. */
export const findingKinds = requestFinding.shape.kind.options;

/** The repeat guard's account of a segment's end. */
export const findings = z.object({
  /** Nothing that follows can clear these. */
  mismatches: z.array(requestFinding),
  /** The requests that need attention, and whose calls cannot come again. */
  unaccounted: z.array(requestFinding),
  /** The ids of requests that a checkpoint has told of, and that are accounted for now. */
  withdrawn: z.array(z.string()),
});
export type Findings = z.infer<typeof findings>;

/** The findings about one host, as the run's entry in *To do* tells them. */
export const requestMark = z.object({
  host: z.string(),
  node: z.string(),
  message: z.string(),
  /** The ids of the findings. */
  cases: z.array(z.string()),
  /** The message is about a request of an abandoned attempt, try or run. Absent up to 1.3.0. */
  isAbandoned: z.boolean().optional(),
});
export type RequestMark = z.infer<typeof requestMark>;

/** The end of a segment: the attempt that has given its answer, and what that says. */
export const segmentEnd = z.object({
  attempt: z.string(),
  checkpoint: givenOutcomes.optional(),
  hasFailed: z.boolean(),
  /** Those that the attempt has committed. Absent in a stored answer of 1.2.0. */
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
  requests: z.array(keptRequest).default([]),
  /** The findings of committed segments. The run, or its retry, tells them again at its end. */
  findings: z.array(requestFinding).optional(),
  /** Likewise, those of the kind `reused-response`, which 1.2.0 could not read in `findings`. */
  reuses: z.array(requestFinding).optional(),
  /** The ids of the last committed requests with an own key, whose repeats need no action. */
  accounted: z.array(z.string()).optional(),
  /** Some requests are missing. */
  isIncomplete: z.boolean().optional(),
  /** The dry runs whose requests it has already. */
  dryRuns: z.array(z.string()).optional(),
  /** The request at which the run has stopped. */
  stopped: stoppedRequest.optional(),
});
export type KeptKeyedRequests = z.infer<typeof keptKeyedRequests>;

export const NO_KEYED_REQUESTS = '{}';
export const UNKNOWN_KEYED_REQUESTS = '{"isIncomplete":true}';

export const parseKeyedRequests = (text: string | undefined): KeptKeyedRequests =>
  keptKeyedRequests.parse(JSON.parse(text ?? NO_KEYED_REQUESTS));

/** Drops the largest responses, until so many characters are gone. */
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

/** The steps by which a text gets shorter. Each loses more than the one before. */
const SHORTER: readonly ((all: KeptRequest[], excess: number) => KeptRequest[])[] = [
  (all) => all,
  (all) => all.map((one) => ({ ...one, body: undefined })),
  withFewerResponses,
  (all) => all.map((one) => ({ ...one, url: '', idempotencyKey: '' })),
  (all) => all.filter((one) => one.committed === undefined || one.isAccountedFor === false),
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

/** One text for two accounts of the same end. A request that both have counts once when it is read. */
export function joinKeyedRequests(earlier: string, later: string): string {
  const [first, last] = [parseKeyedRequests(earlier), parseKeyedRequests(later)];
  return textOfKeyedRequests({
    ...first,
    ...last,
    requests: [...last.requests, ...first.requests],
  });
}

/** A failed run's text with the requests of a dry run that has sent with its keys. */
export function withDryRunRequests(text: string | undefined, dryRun: string, own: string): string {
  const kept = parseKeyedRequests(text);
  const { dryRuns = [] } = kept;
  const requests = [...kept.requests, ...parseKeyedRequests(own).requests];
  return textOfKeyedRequests(
    dryRuns.includes(dryRun) ? kept : { ...kept, requests, dryRuns: [...dryRuns, dryRun] },
  );
}

/**
 * The text for the history. A response that would have to be changed goes, since a retry must not continue
 * with it.
 *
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
    key: finding.key && hide(finding.key),
    otherKey: finding.otherKey && hide(finding.otherKey),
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
    reuses: kept.reuses?.map(hidden),
    stopped: stopped && {
      ...stopped,
      request: shown(stopped.request),
      earlier: stopped.earlier && shown(stopped.earlier),
    },
  });
}

/** The terms on which the gateway judges the requests of one try of a segment. */
export const judgeTerms = z.object({
  onMismatch: z.enum(mismatchRules),
  /** The requests of the segments and runs before it. */
  earlier: z.string().optional(),
  tryNumber: z.number().optional(),
});
export type JudgeTerms = z.infer<typeof judgeTerms>;

/** Names an attempt among all of its segment. After a crash, their numbers count from 1 again. */
export const attemptTagOf = (tryNumber: number | undefined, attempt: number): string =>
  `${tryNumber ?? 0}/${attempt}`;

export const tryNumberOf = (attemptTag: string): number => Number.parseInt(attemptTag, 10);
