/**
 * Compares a keyed request with the earlier ones of its run (docs/internals/runs.md#the-repeat-guard). It is
 * pure, and knows nothing of the DAG. `compare-request.test.ts` has a short script for each branch.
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
 */
import { pathOfCallName } from '@stormglass/core';
import type { KeyedRequest, MismatchKind } from '../../protocol/values/keyed-requests.ts';
import type { FetchOutcome } from '../../protocol/values/outbound.ts';
import type { EarlierRequest, RequestStatus } from './earlier-request.ts';
import { isInDoubt } from './request-state.ts';

/** The earlier requests that have something in common with the new one, as one attempt sees them. */
export interface Related {
  /** The earlier request with the same content and the same key. */
  readonly same: EarlierRequest | undefined;
  readonly withContent: readonly EarlierRequest[];
  readonly withKey: readonly EarlierRequest[];
  readonly statusOf: (one: EarlierRequest) => RequestStatus;
  /** The `key` of the request that reused an earlier request's response. */
  readonly reusedByKey: (one: EarlierRequest) => string | undefined;
  /** Whether an earlier attempt has shown that the run will make this exact request again. */
  readonly isExpectedAgain: (one: EarlierRequest) => boolean;
  /** Whether the request is open because a node's `retry` has replaced its call in this attempt. */
  readonly isOfEarlierTry: (one: EarlierRequest) => boolean;
  /** Some requests of the failed run were not kept. */
  readonly isIncomplete: boolean;
}

export interface Mismatch {
  readonly kind: MismatchKind;
  readonly earlier?: EarlierRequest | undefined;
}

export type Comparison =
  /**
   * The request may be sent. A `mismatch` marks the run, unless the attempt later makes the earlier request
   * too.
   */
  | { readonly type: 'allowed'; readonly mismatch?: Mismatch | undefined }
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

/**
 * Returns the earlier response if another call may reuse it. There are two cases where it may not. A response
 * under a reused key may belong to the other request with that key, and the response to a request with its
 * key in the URL or body may mention that key.
 */
const reusableResponse = (
  request: KeyedRequest,
  earlier: EarlierRequest,
): FetchOutcome | undefined =>
  earlier.mismatch?.kind === 'reused-key' || earlier.exactDigest !== request.exactDigest
    ? undefined
    : earlier.response;

/**
 * Whether the request failed in an earlier try of its node. A package generates a new key for each try, so
 * the repeat must be sent, or a `retry` could never help.
 */
const hasFailedItsTry = (earlier: EarlierRequest, related: Related): boolean =>
  !earlier.hasCallKey &&
  earlier.state.effect.delivery !== 'acted' &&
  related.isOfEarlierTry(earlier);

/**
 * Two different keys chosen by the author identify two different operations, even if the requests are equal.
 */
const mayBeSameThing = (
  request: KeyedRequest,
  earlier: EarlierRequest,
  related: Related,
): boolean => earlier !== related.same && (request.idempotencyKeys !== 'own' || earlier.hasCallKey);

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
      related.statusOf(earlier) === 'open' &&
      !hasFailedItsTry(earlier, related) &&
      !related.isExpectedAgain(earlier),
  );
  const candidates = open.filter((one) => reusableResponse(request, one) !== undefined);
  // An earlier attempt reused the wrong response, so take the last candidate this time. If that is wrong too,
  // all other candidates are ruled out by then, so two restarts are enough.
  if (related.withContent.some(related.isExpectedAgain)) candidates.reverse();
  const path = pathOfCallName(request.call);
  const match =
    // If a request with this key and content has already reused a response, this is its repeat and gets the
    // same response.
    related.withContent.find((other) => related.reusedByKey(other) === request.key) ??
    // Prefer the same call, so that equal items with package-generated keys each get their own response.
    candidates.find(({ call }) => pathOfCallName(call) === path) ??
    candidates[0] ??
    open[0];
  if (match === undefined) return undefined;
  return {
    type: 'conflict',
    mismatch: { kind: 'moved', earlier: match },
    response: reusableResponse(request, match),
    afterDoubt: asRepeatAfterDoubt(request, related),
  };
}

/**
 * Checks whether the request has the key of a request in `others` but different content. A user-chosen key
 * identifies one operation, whose content may have been corrected, so such a request is sent. But if the
 * earlier content has since appeared under another key, the key must depend on a position, whatever it is
 * made of.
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
  const isPositional = request.hasCallKey || statusOf(earlier) !== 'open';
  return {
    type: isPositional ? 'conflict' : 'allowed',
    mismatch: { kind: 'reused-key', earlier },
  };
}

/** Handles a request with the same key and content as `same`, on which the service may have acted. */
function asRepeat(request: KeyedRequest, same: EarlierRequest, related: Related): Comparison {
  const status = related.statusOf(same);
  if (status === 'response-reused') return { type: 'wrong-reuse', earlier: same };
  // A restart cannot undo a committed reuse, and the service would treat this request as a repeat.
  if (status === 'reuse-committed')
    return { type: 'conflict', mismatch: { kind: 'reused-key', earlier: same } };
  // If the service mistook the request for another request before, it will do so again.
  const { kind, of } = same.mismatch ?? {};
  const shadowing = kind === 'reused-key' ? related.withKey.filter(({ id }) => id === of) : [];
  return asReusedKey(request, shadowing, related) ?? ALLOWED;
}

function asNew(request: KeyedRequest, related: Related): Comparison {
  if (related.isIncomplete && request.hasCallKey && related.same === undefined)
    return { type: 'conflict', mismatch: { kind: 'unknown' } };
  return { type: 'allowed', mismatch: asRepeatAfterDoubt(request, related) };
}

const allowedAnyway = (comparison: Comparison): Comparison =>
  comparison.type === 'conflict'
    ? { type: 'allowed', mismatch: comparison.afterDoubt ?? comparison.mismatch }
    : comparison;

export function compareRequest(request: KeyedRequest, related: Related): Comparison {
  const { same, withKey } = related;
  // The call corrected this request after a rejection. It may send the original again, which will be rejected
  // again.
  const isRejectedAgain = same?.isCorrected === true && same.state.effect.delivery !== 'acted';
  if (same !== undefined && same.state.effect.delivery !== 'rejected' && !isRejectedAgain)
    return asRepeat(request, same, related);
  const others = withKey.filter((one) => one !== same);
  const reused = asReusedKey(request, others, related);
  const moved = asMoved(request, related);
  if (isRejectedAgain) return allowedAnyway(moved ?? reused ?? asNew(request, related));
  // This request was rejected before under this key, so it is a repeat of itself. Send it, even if an equal
  // request has another key.
  if (same !== undefined && moved !== undefined) return reused ?? allowedAnyway(moved);
  return moved ?? reused ?? asNew(request, related);
}
