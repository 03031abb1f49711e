/**
 * Compares an unsafe request with the earlier ones of its run (docs/internals/runs.md#the-repeat-guard). It
 * is pure, and knows nothing of the DAG. `compare-request.test.ts` has a short script for each branch.
 *
 * An example. A run bills a list of customers, each under `cloud.invocation.key`, which depends on the
 * position in the list. It bills Ann, and then fails. Before the retry, Ben is put in front of her.
 *
 *     first run   POST /pay key=k0 body=ann   is sent, and gets 201
 *     retry       POST /pay key=k0 body=ben   `reused-key`: the service would take Ben's payment for a
 *                                             repeat of Ann's, and never charge him. The run stops
 *
 * The author now makes the key from the customer's id, and retries again.
 *
 *     retry       POST /pay key=ben body=ben  matches nothing, and is sent
 *                 POST /pay key=ann body=ann  `moved`: the service would charge Ann again. The request is
 *                                             not sent, and its call gets the response of k0
 *
 * A request without a key, or with a random one, says nothing about which operation it is. So it counts as
 * the repeat of an open request with the same content, if there is one.
 */
import type { KeyedRequest, MismatchKind } from '../../protocol/values/keyed-requests.ts';
import type { FetchOutcome } from '../../protocol/values/outbound.ts';
import {
  type EarlierRequest,
  keyAtHost,
  keyPathOfRequest,
  type RequestStatus,
} from './earlier-request.ts';
import { denialOf, isInDoubt, isInFlight } from './request-state.ts';

/** The earlier requests that have something in common with the new one, as one attempt sees them. */
export interface Related {
  /** The earlier request with the same content and the same key. */
  readonly same: EarlierRequest | undefined;
  readonly withContent: readonly EarlierRequest[];
  readonly withKey: readonly EarlierRequest[];
  /** The requests that the same call has made. */
  readonly ofCall: readonly EarlierRequest[];
  readonly statusOf: (one: EarlierRequest) => RequestStatus;
  /** Whether an earlier attempt of this segment has made the request, and this attempt has not. */
  readonly isAbandoned: (one: EarlierRequest) => boolean;
  /** Whether this attempt has repeated the request's lookup, and the service knew of no such thing. */
  readonly wasNotFound: (one: EarlierRequest) => boolean;
  /** The `key` of the request that reused an earlier request's response. */
  readonly reusedByKey: (one: EarlierRequest) => string | undefined;
  /** Whether an earlier attempt has shown that the run will make this exact request again. */
  readonly isExpectedAgain: (one: EarlierRequest) => boolean;
  /** Whether an earlier attempt has restarted because the request's call had reused a response. */
  readonly hasReusedWrongly: boolean;
  /** Whether the request is open because a node's `retry` has replaced its call in this attempt. */
  readonly isOfEarlierTry: (one: EarlierRequest) => boolean;
  /** Some requests of the failed run were not kept. */
  readonly isIncomplete: boolean;
  /** The run has `"onMismatch": "send"`. */
  readonly sendsAll: boolean;
}

export interface Mismatch {
  readonly kind: MismatchKind;
  readonly earlier?: EarlierRequest | undefined;
}

export type Comparison =
  /**
   * The request may be sent. A `mismatch` marks the run, unless the attempt later makes the earlier request
   * too. With `repeats` it counts as that earlier request, and takes its idempotency key if it has a key.
   */
  | {
      readonly type: 'allowed';
      readonly mismatch?: Mismatch | undefined;
      readonly repeats?: EarlierRequest;
    }
  /** The request has taken effect before, so its call gets that response. */
  | { readonly type: 'answered'; readonly earlier: EarlierRequest; readonly response: FetchOutcome }
  /** The request must not be sent, unless the run has `"onMismatch": "send"`. */
  | {
      readonly type: 'conflict';
      readonly mismatch: Mismatch;
      /** The earlier request's response, if the call can continue with that. */
      readonly response?: FetchOutcome | undefined;
      /**
       * Replaces `mismatch` if the request is sent anyway, because nothing later can clear this kind of
       * mismatch.
       */
      readonly afterDoubt?: Mismatch | undefined;
    }
  /**
   * Another call of this attempt reused the response to this exact request, so the two are separate
   * operations after all.
   */
  | { readonly type: 'wrong-reuse'; readonly earlier: EarlierRequest };

const ALLOWED: Comparison = { type: 'allowed' };

/** Whether the request was sent under a key that another request had, or that an unknown one may have had. */
export const mayShareKey = ({ mismatch, hasCallKey }: EarlierRequest): boolean =>
  mismatch?.kind === 'reused-key' || (mismatch?.kind === 'unknown' && hasCallKey);

/**
 * Returns the earlier response if another call may reuse it. There are two cases where it may not. A response
 * under a reused key may belong to the other request with that key, and the response to a request with its
 * key in the URL or body may mention that key.
 */
const reusableResponse = (
  request: KeyedRequest,
  earlier: EarlierRequest,
): FetchOutcome | undefined =>
  mayShareKey(earlier) || earlier.exactDigest !== request.exactDigest
    ? undefined
    : earlier.response;

/**
 * Whether the request failed, and its repeat must be sent although the service cannot recognize it. Otherwise
 * a node's `retry` could never help, and neither could adding an idempotency key.
 */
const hasFailedItsTry = (earlier: EarlierRequest, related: Related): boolean =>
  !earlier.hasCallKey &&
  earlier.state.effect.delivery !== 'acted' &&
  (earlier.isKeyless === true || related.isOfEarlierTry(earlier));

const isDrawn = ({ idempotencyKeys, hasCallKey }: KeyedRequest): boolean =>
  idempotencyKeys === 'drawn' && !hasCallKey;

export const hasOwnKey = (request: KeyedRequest): boolean =>
  !request.hasCallKey && request.isKeyless !== true && !isDrawn(request);

/** Whether the request may be sent with the earlier idempotency key in place of its random one. */
const mayTakeKeyOf = (request: KeyedRequest, earlier: EarlierRequest, related: Related): boolean =>
  !related.sendsAll &&
  isDrawn(request) &&
  (request.exactDigest ?? earlier.exactDigest) === undefined &&
  !mayShareKey(earlier) &&
  // The record may have the key truncated or masked.
  keyAtHost(earlier.host, earlier.idempotencyKey) === earlier.key;

/** A key that the author has chosen identifies another operation than any other such key does. */
const mayBeSameThing = (
  request: KeyedRequest,
  earlier: EarlierRequest,
  { same }: Related,
): boolean =>
  earlier !== same && (!hasOwnKey(request) || earlier.hasCallKey || earlier.isKeyless === true);

const isOfSameCall = (request: KeyedRequest, earlier: EarlierRequest): boolean =>
  keyPathOfRequest(request) === keyPathOfRequest(earlier);

/**
 * Checks whether the request repeats, under another key, a request of this attempt on which the service may
 * have acted.
 */
function asRepeatAfterDoubt(request: KeyedRequest, related: Related): Mismatch | undefined {
  const doubted = related.withContent.findLast(
    (earlier) =>
      mayBeSameThing(request, earlier, related) &&
      isInDoubt(earlier.state) &&
      (related.statusOf(earlier) === 'repeated' || hasFailedItsTry(earlier, related)),
  );
  return doubted && { kind: 'after-doubt', earlier: doubted };
}

/** Checks whether the request has the content of an open request but a different key. */
function asMoved(request: KeyedRequest, related: Related): Comparison | undefined {
  const open = related.withContent.filter(
    (earlier) =>
      mayBeSameThing(request, earlier, related) &&
      earlier.state.effect.delivery !== 'rejected' &&
      // Without a key, the rejection of a repeat says nothing about the first request.
      (denialOf(earlier.state.effect) !== 'rejected' || earlier.isKeyless === true) &&
      related.statusOf(earlier) === 'open' &&
      (!hasFailedItsTry(earlier, related) || mayTakeKeyOf(request, earlier, related)) &&
      !related.isExpectedAgain(earlier),
  );
  const candidates = open.filter((one) => reusableResponse(request, one) !== undefined);
  // An earlier attempt reused the wrong response, so take the last candidate this time. If that is wrong too,
  // all other candidates are ruled out by then, so two restarts are enough.
  if (related.withContent.some(related.isExpectedAgain)) candidates.reverse();
  const match =
    // If a request with this key and content has already reused a response, this is its repeat and gets the
    // same response.
    related.withContent.find((other) => related.reusedByKey(other) === request.key) ??
    // Prefer the same call, so that equal items with package-generated keys each get their own response.
    candidates.find((one) => isOfSameCall(request, one)) ??
    open.find((one) => isOfSameCall(request, one) && mayTakeKeyOf(request, one, related)) ??
    candidates[0] ??
    open[0];
  if (match === undefined) return undefined;
  const response = reusableResponse(request, match);
  if (response === undefined && mayTakeKeyOf(request, match, related))
    return { type: 'allowed', repeats: match };
  return {
    type: 'conflict',
    mismatch: { kind: 'moved', earlier: match },
    response,
    afterDoubt: asRepeatAfterDoubt(request, related),
  };
}

/**
 * Checks whether the request has the key of a request in `others` but different content. A user-chosen key
 * identifies one operation, whose content may have been corrected, so such a request is sent. But if the
 * earlier content has since appeared under another key, the key must depend on a position, whatever it is
 * made of. So does a random key that a restart has drawn again.
 */
function asReusedKey(
  request: KeyedRequest,
  others: readonly EarlierRequest[],
  { statusOf }: Related,
): Comparison | undefined {
  const earlier = others.find(
    (other) => other.state.effect.delivery !== 'rejected' && statusOf(other) !== 'repeated',
  );
  if (earlier === undefined) return undefined;
  const isPositional = request.hasCallKey || isDrawn(request) || statusOf(earlier) !== 'open';
  return {
    type: isPositional ? 'conflict' : 'allowed',
    mismatch: { kind: 'reused-key', earlier },
  };
}

/** Handles a request with the same key and content as `same`, on which the service may have acted. */
function asRepeat(request: KeyedRequest, same: EarlierRequest, related: Related): Comparison {
  const status = related.statusOf(same);
  if (status === 'response-reused') return { type: 'wrong-reuse', earlier: same };
  // A restart cannot undo a committed reuse, and the repeat guard could not give this request a new key.
  if (status === 'reuse-committed')
    return { type: 'conflict', mismatch: { kind: 'reused-key', earlier: same } };
  // If the service mistook the request for another request before, it will do so again.
  const { kind, of } = same.mismatch ?? {};
  const shadowing = kind === 'reused-key' ? related.withKey.filter(({ id }) => id === of) : [];
  const shadowed = asReusedKey(request, shadowing, related);
  if (shadowed !== undefined) return shadowed;
  const { response } = same;
  return status === 'open' && response !== undefined && !related.sendsAll
    ? { type: 'answered', earlier: same, response }
    : ALLOWED;
}

/** Handles a request without a key, if an open request has its content. */
function asKeylessRepeat(request: KeyedRequest, related: Related): Comparison | undefined {
  const open = related.withContent.filter(
    (one) =>
      one.state.effect.delivery !== 'rejected' &&
      related.statusOf(one) === 'open' &&
      !related.isExpectedAgain(one),
  );
  if (related.withContent.some(related.isExpectedAgain)) open.reverse();
  const own = open.filter((one) => isOfSameCall(request, one));
  const candidates = own.length > 0 ? own : open;
  const earlier = candidates.find((one) => reusableResponse(request, one)) ?? candidates[0];
  if (earlier === undefined) return undefined;
  const { state } = earlier;
  const hasActed = state.effect.delivery === 'acted';
  if (!related.sendsAll && (hasActed || isInFlight(state))) {
    const response = reusableResponse(request, earlier);
    // The response of another call is only lent, since that call may still come for it.
    const isOwn = own.length > 0 && earlier.committedUse !== 'response-reused';
    return response !== undefined && isOwn
      ? { type: 'answered', earlier, response }
      : { type: 'conflict', mismatch: { kind: 'moved', earlier }, response };
  }
  const isDenied =
    denialOf(state.effect) === 'unavailable' ||
    (earlier.status !== undefined && related.wasNotFound(earlier));
  const isHarmful = hasActed ? related.isAbandoned(earlier) : !isDenied;
  const mismatch = isHarmful ? ({ kind: 'after-doubt', earlier } as const) : undefined;
  return { type: 'allowed', repeats: earlier, mismatch };
}

/**
 * Checks whether a restarted call sends a new request, although it has not repeated one that was answered.
 * The new one then probably stands for the same operation, with other data.
 */
function asReplacement(related: Related): Comparison | undefined {
  const { ofCall, withContent, isAbandoned, isExpectedAgain, sendsAll } = related;
  // The run has restarted in order to send this content, for which the call had reused the wrong response.
  if (related.hasReusedWrongly && withContent.some(isExpectedAgain)) return undefined;
  const earlier = ofCall.find(
    (one) =>
      isAbandoned(one) &&
      !isExpectedAgain(one) &&
      one.wasLookedUpAgain !== true &&
      one.status !== undefined &&
      one.state.effect.delivery !== 'rejected' &&
      denialOf(one.state.effect) === undefined,
  );
  if (earlier === undefined || sendsAll) return undefined;
  return { type: 'conflict', mismatch: { kind: 'replaced', earlier } };
}

function asNew(request: KeyedRequest, related: Related): Comparison {
  if (related.isIncomplete && !hasOwnKey(request) && related.same === undefined)
    return { type: 'conflict', mismatch: { kind: 'unknown' } };
  return { type: 'allowed', mismatch: asRepeatAfterDoubt(request, related) };
}

const allowedAnyway = (comparison: Comparison): Comparison =>
  comparison.type === 'conflict'
    ? { type: 'allowed', mismatch: comparison.afterDoubt ?? comparison.mismatch }
    : comparison;

export function compareRequest(request: KeyedRequest, related: Related): Comparison {
  if (request.isKeyless === true)
    return asKeylessRepeat(request, related) ?? asReplacement(related) ?? asNew(request, related);
  const { same, withKey } = related;
  // The call corrected this request after a rejection. It may send the original again, which will be rejected
  // again.
  const isRejectedAgain = same?.isCorrected === true && same.state.effect.delivery !== 'acted';
  if (same !== undefined && same.state.effect.delivery !== 'rejected' && !isRejectedAgain)
    return asRepeat(request, same, related);
  const others = withKey.filter((one) => one !== same);
  const reused = asReusedKey(request, others, related);
  // A request is recorded with one mismatch. If it is sent in any case, a reused key comes first, because
  // later retries must know that its response may belong to another request.
  if (reused !== undefined && (related.sendsAll || isRejectedAgain)) return allowedAnyway(reused);
  const moved = asMoved(request, related);
  if (isRejectedAgain) return allowedAnyway(moved ?? asNew(request, related));
  // This request was rejected before under this key, so it is a repeat of itself. Send it, even if an equal
  // request has another key.
  if (same !== undefined && moved !== undefined) return reused ?? allowedAnyway(moved);
  const conflict = moved ?? (reused?.type === 'conflict' ? reused : asReplacement(related));
  return conflict ?? reused ?? asNew(request, related);
}
