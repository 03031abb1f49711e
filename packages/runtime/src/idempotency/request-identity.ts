/**
 * Identifies a request by its idempotency key and a digest of each of its parts. The digests distinguish a
 * retry from a different request that reuses the key.
 */
import {
  type EncodedValue,
  fail,
  type Failure,
  headOfResponse,
  type InvocationId,
  localName,
  mayDescribeResponse,
  responseAmong,
  type Result,
  succeed,
} from '@stormglass/core';
import type { InvocationAnswer, RequestIdentity } from '../protocol/values/request-identity.ts';

const LENGTH_MAX = 255;
/** A structured-field string (RFC 9651), with or without its quotes. */
const PATTERN = /^(?:"(?<quoted>[\x20-\x21\x23-\x5b\x5d-\x7e]+)"|(?<bare>[\x21\x23-\x7e]+))$/u;

/**
 * Parses an `Idempotency-Key` header. A request without the header has no identity.
 * @param fieldDigests a digest for each field of the body
 * @param digest the hash function that made `fieldDigests`
 */
export function identifyRequest(
  header: string | undefined,
  path: string,
  fieldDigests: ReadonlyMap<string, string>,
  digest: (value: string) => string,
): Result<RequestIdentity | undefined> {
  if (header === undefined) return succeed(undefined);
  const { quoted, bare } = PATTERN.exec(header)?.groups ?? {};
  const key = quoted ?? bare;
  if (key !== undefined && key.length <= LENGTH_MAX) {
    return succeed({ key, digests: new Map([['path', digest(path)], ...fieldDigests]) });
  }
  const detail =
    key === undefined
      ? 'The Idempotency-Key has to be visible ASCII characters, with or without quotes around them.'
      : `The Idempotency-Key has ${key.length} characters, the limit is ${LENGTH_MAX}.`;
  return fail({ type: 'invalid-idempotency-key', detail });
}

const ACCEPTED_PREFIX = 'accepted\n';

/**
 * The identity of an asynchronous invocation that came without a key. No header can contain a line break, so
 * this key never collides with a client's.
 */
export const acceptedIdentity = (id: InvocationId): RequestIdentity => ({
  key: ACCEPTED_PREFIX + id,
  digests: new Map(),
});

const AFTER_TIME_OUT = '\nafter a timeout';

/**
 * The identity under which an accepted run continues once a synchronous call has recorded a timeout under
 * their shared key. It is derived from that key, so that only one of several such runs takes effect.
 */
export const identityAfterTimeOut = ({ key, digests }: RequestIdentity): RequestIdentity => ({
  key: key + AFTER_TIME_OUT,
  digests,
});

/**
 * The key that replaces an endpoint's idempotency key while that key holds the record of a failed run. A
 * record is kept until it expires, so every later request for the same event derives the same key from it.
 */
export const keyAfterFailure = (firstKey: string, failed: InvocationId): string =>
  `${firstKey}\n${failed}`;

/**
 * Pass this instead of a run's id to make a lookup also find an expired record that has not been removed yet.
 */
export const INCLUDING_EXPIRED = '*';

/** Whether a synchronous call may have this identity too. */
export const mayBeOfCall = ({ key }: RequestIdentity): boolean =>
  !key.startsWith(ACCEPTED_PREFIX) && !key.endsWith(AFTER_TIME_OUT);

/** Whether the run has timed out before any `cloud.commit()`, so that its request may run again. */
export const isOpenTimeOut = ({ failure, commit }: InvocationAnswer): boolean =>
  failure?.type === 'timeout' && commit === undefined;

/**
 * The key prefix for a record that only a commit's coordinator reads, and that is discarded once the commit
 * is answered.
 */
export const OWN_RECORD_PREFIX = 'commit\n';

export const isKeyOfOwnRecord = (key: string): boolean => key.startsWith(OWN_RECORD_PREFIX);

/** The key prefix for requests to an HTTP endpoint. */
export const ENDPOINT_KEY_PREFIX = 'endpoint\n';

/** False for a qualified key of a space other than `main`. */
export const isKeyOfEndpoint = (key: string): boolean => key.startsWith(ENDPOINT_KEY_PREFIX);

/**
 * A part of the identity that is recorded but not compared. It says who may see the answer, whoever repeats
 * the request.
 */
export const READER_PART = '\nreader';
/**
 * Also recorded but not compared. It distinguishes a redelivery from a different delivery with the same key.
 */
export const DELIVERY_PART = '\ndelivery';

/**
 * Also recorded but not compared, because the endpoint decides what follows: a digest of the query and the
 * body. It begins with {@link OF_DECLARED_ID} if the key is an id that the sender gives to its deliveries.
 */
export const CONTENT_PART = '\ncontent';
export const OF_DECLARED_ID = 'id ';

export const hasDeclaredId = ({ digests }: RequestIdentity): boolean =>
  digests.get(CONTENT_PART)?.startsWith(OF_DECLARED_ID) === true;

/** False if the content of either request is unknown. */
export function hasOtherContent(a: RequestIdentity, b: RequestIdentity): boolean {
  const [first, second] = [a, b].map(({ digests }) => digests.get(CONTENT_PART));
  return first !== undefined && second !== undefined && first !== second;
}

/** The parts in which two requests with one key differ, sorted; empty for the same request. */
export const differingParts = (a: RequestIdentity, b: RequestIdentity): readonly string[] =>
  [...new Set([...a.digests.keys(), ...b.digests.keys()])]
    .filter((part) => part !== READER_PART && part !== DELIVERY_PART && part !== CONTENT_PART)
    .filter((part) => a.digests.get(part) !== b.digests.get(part))
    .toSorted();

/**
 * Whether a recorded answer is the same answer that a resent commit carries. An accepted invocation may run
 * on two machines under one id. The worker ids distinguish those runs, since each machine has its own
 * workers, and its number is reused only when all its commits have finished. Two tries on the same machine
 * differ in `attempts`.
 */
export const isSameRun = (a: InvocationAnswer, b: InvocationAnswer): boolean =>
  a.invocation === b.invocation &&
  a.attempts === b.attempts &&
  a.durationUs === b.durationUs &&
  a.commit?.number === b.commit?.number &&
  a.workers?.join() === b.workers?.join();

/**
 * How an answer relates to a provisional answer of the same try: it either replaces that answer or repeats
 * something already recorded. `undefined` for any other pair.
 */
export function successionOf(
  { commit: recorded }: InvocationAnswer,
  { commit }: InvocationAnswer,
): 'replaces' | 'repeats' | undefined {
  if (recorded?.runsOn === undefined || commit?.id !== recorded.id) return undefined;
  return commit.runsOn === undefined || commit.number > recorded.number ? 'replaces' : 'repeats';
}

/** The failure for a different request that reuses a key. */
export const keyReused = (key: string, differs: readonly string[]): Failure => ({
  type: 'idempotency-key-reused',
  differs,
  detail:
    `The key ${JSON.stringify(localName(key))} belongs to a request with different ` +
    `${differs.join(', ')}. Use a new key for a new request.`,
});

/**
 * Reduces an answer to a summary, called a *fact*: which invocation took effect, but nothing that it returned
 * or threw. The summary is a failure, so that no reader mistakes it for a result. A suspended run keeps an
 * empty checkpoint, since a repeated request needs only the run's id.
 */
export function factOf(answer: InvocationAnswer): InvocationAnswer {
  if (isFact(answer)) return answer;
  const { invocation, consistency, attempts, durationUs, workers, commit, failure } = answer;
  const end = failure === undefined ? 'succeeded' : `failed with ${failure.type}`;
  const detail =
    `A request with this idempotency key has already run, and ${end}. It did not run again. ` +
    'Its answer is no longer kept.';
  return {
    ...{ invocation, consistency, attempts, durationUs, workers, commit },
    ...(answer.checkpoint && { checkpoint: new Map() }),
    ...(answer.leavesKeyFree === true && { leavesKeyFree: true }),
    ...(isSuccessfulAnswer(answer) && { wasSuccess: true }),
    results: new Map(),
    sessionToken: '',
    failure: {
      type: 'answer-not-kept',
      detail,
      ...(failure?.hasCommitted && { hasCommitted: true }),
    },
  };
}

/** The HTTP status with which an endpoint sends these results; `undefined` if there is no result. */
export function responseStatusOf({ results, responder }: InvocationAnswer): number | undefined {
  const response = responseAmong(results, responder);
  const [first, second] = response === undefined ? results : [response];
  if (second === undefined && first?.[1] === undefined) return undefined;
  const [, only = ''] = response ?? [];
  const value: Record<string, unknown> = mayDescribeResponse(only) ? JSON.parse(only) : {};
  const head = Object.hasOwn(value, 'statusCode') ? headOfResponse(value) : { status: 200 };
  return 'status' in head ? head.status : 500;
}

/** Whether the run has succeeded with a result that an endpoint sends with a status below 400. */
export const isSuccessfulAnswer = (answer: InvocationAnswer): boolean =>
  answer.wasSuccess ?? (answer.failure === undefined && (responseStatusOf(answer) ?? 204) < 400);

/**
 * A result for which an endpoint responds with the same status as for these results, and with nothing else.
 */
function statusOnlyOf(answer: InvocationAnswer): EncodedValue | undefined {
  const status = responseStatusOf(answer);
  if (status === undefined) return undefined;
  // A redirect becomes 204, because it would lack its `Location` header.
  return `{"statusCode":${status >= 300 && status < 400 ? 204 : status}}`;
}

/**
 * Strips the answer of a forgotten run. A webhook sender repeats a request until it succeeds, so for an
 * endpoint the status is kept. Any other request gets a summary, as from {@link factOf}.
 */
export function forgottenAnswerOf(answer: InvocationAnswer, key: string): InvocationAnswer {
  const { invocation, consistency, attempts, durationUs, workers, commit, failure } = answer;
  const fact = {
    invocation,
    consistency,
    attempts,
    durationUs,
    workers,
    commit,
    sessionToken: '',
    ...(answer.isVoid === true && { isVoid: true }),
    ...(answer.leavesKeyFree === true && { leavesKeyFree: true }),
    ...(answer.wasSuccess === true && { wasSuccess: true }),
  };
  const detail =
    'A request with this idempotency key has already run, and did not run again. Its run was forgotten.';
  const committed = failure?.hasCommitted === true && { hasCommitted: true };
  if (!isKeyOfEndpoint(localName(key)))
    return { ...fact, results: new Map(), failure: { type: 'forgotten', detail, ...committed } };
  return {
    ...fact,
    results: new Map([['status', statusOnlyOf(answer)]]),
    ...(answer.checkpoint && { checkpoint: new Map() }),
    ...(failure && { failure: { type: failure.type, detail, ...committed } }),
  };
}

export const isFact = ({ failure }: Pick<InvocationAnswer, 'failure'>): boolean =>
  failure?.type === 'answer-not-kept' || failure?.type === 'forgotten';
