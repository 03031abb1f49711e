/**
 * Decides how a keyed request stands to the earlier ones of its run (docs/internals/runs.md#the-judge). It
 * is pure, and knows nothing of the DAG.
 */
import { pathOfCallName } from '@stormglass/core';
import type { FetchOutcome } from '../../protocol/values/outbound.ts';
import type {
  Holding,
  KeptRequest,
  KeyedRequest,
  MismatchKind,
} from '../../protocol/values/keyed-requests.ts';

export interface Known extends KeptRequest {
  readonly id: string;
  /** It has left, and its outcome may still come. */
  readonly isUnderWay: boolean;
}

/** `open`: no call of this attempt has it, and no committed one. `spent`: a committed call has borrowed it. */
export type Standing = Holding | 'open' | 'spent';

/** The requests that a new one is held against. */
export interface Earlier {
  /** The one with the same digest and key. */
  readonly own: Known | undefined;
  readonly withDigest: readonly Known[];
  readonly withKey: readonly Known[];
  readonly standingOf: (one: Known) => Standing;
  /** The `key` of the request that has borrowed its response. */
  readonly borrowerOf: (one: Known) => string | undefined;
  /** Whether an attempt has shown that the request's own call will make it again. */
  readonly isReserved: (one: Known) => boolean;
  /** Whether it is open because a node's `retry` has replaced its call in this attempt. */
  readonly isOfEarlierTry: (one: Known) => boolean;
  readonly isIncomplete: boolean;
}

export interface Mismatch {
  readonly kind: MismatchKind;
  readonly earlier?: Known | undefined;
}

export type Verdict =
  /** It leaves. With a `mismatch` its run is marked, unless the run later shows that it did fit. */
  | { readonly type: 'fits'; readonly mismatch?: Mismatch | undefined }
  /** It must not leave, unless the run says `"onMismatch": "send"`. A `response` can stand in. */
  | {
      readonly type: 'misfit';
      readonly mismatch: Mismatch;
      readonly response?: FetchOutcome | undefined;
      /** It counts in place of `mismatch` if the request leaves, since a later one may clear that. */
      readonly doubt?: Mismatch | undefined;
    }
  /** Another call of this attempt has taken the response to this very request, so they are two things. */
  | { readonly type: 'taken'; readonly earlier: Known };

const FITS: Verdict = { type: 'fits' };

export const isInDoubt = ({ outcome, isUnderWay, isUnheard }: Known): boolean =>
  isUnheard === true || (outcome === 'unknown' && !isUnderWay);

/**
 * A response under a reused key may be that to the other request, and one to a request that has shown its
 * key in the URL or the body may name that key.
 */
const responseFor = (request: KeyedRequest, one: Known): FetchOutcome | undefined =>
  one.mismatch?.kind === 'reused-key' || one.exactDigest !== request.exactDigest
    ? undefined
    : one.response;

/** A package draws a key for each try. After an error such a repeat leaves, or no `retry` could ever help. */
const hasFailedItsTry = (one: Known, earlier: Earlier): boolean =>
  !one.hasCallKey && one.outcome !== 'acted' && earlier.isOfEarlierTry(one);

function doubtAbout(earlier: Earlier): Mismatch | undefined {
  const doubted = earlier.withDigest.findLast(
    (one) =>
      one !== earlier.own &&
      isInDoubt(one) &&
      (earlier.standingOf(one) === 'repeated' || hasFailedItsTry(one, earlier)),
  );
  return doubted && { kind: 'after-doubt', earlier: doubted };
}

function asMoved(request: KeyedRequest, earlier: Earlier): Verdict | undefined {
  const open = earlier.withDigest.filter(
    (one) =>
      one !== earlier.own &&
      one.outcome !== 'refused' &&
      earlier.standingOf(one) === 'open' &&
      !hasFailedItsTry(one, earlier) &&
      !earlier.isReserved(one),
  );
  const answered = open.filter((one) => responseFor(request, one) !== undefined);
  // After a wrong loan, the last one lends. If that is wrong too, the attempt has shown all the others.
  if (earlier.withDigest.some(earlier.isReserved)) answered.reverse();
  // Equal items whose keys a package draws each get their own response.
  const path = pathOfCallName(request.call);
  const one =
    // Equal requests with one key count as one.
    earlier.withDigest.find((other) => earlier.borrowerOf(other) === request.key) ??
    answered.find(({ call }) => pathOfCallName(call) === path) ??
    answered[0] ??
    open[0];
  if (one === undefined) return undefined;
  const mismatch = { kind: 'moved', earlier: one } as const;
  const doubt = doubtAbout(earlier);
  return { type: 'misfit', mismatch, response: responseFor(request, one), doubt };
}

/**
 * A key of the user's own stands for one thing, whose content may have been mended, so that request leaves.
 * A key whose request has turned up under another key is known to name a place, whatever it is made of.
 */
function asReusedKey(
  request: KeyedRequest,
  others: readonly Known[],
  { standingOf }: Earlier,
): Verdict | undefined {
  const one = others.find(
    (other) => other.outcome !== 'refused' && standingOf(other) !== 'repeated',
  );
  if (one === undefined) return undefined;
  const mismatch = { kind: 'reused-key', earlier: one } as const;
  return { type: request.hasCallKey || standingOf(one) !== 'open' ? 'misfit' : 'fits', mismatch };
}

function asRepeat(request: KeyedRequest, own: Known, earlier: Earlier): Verdict {
  const standing = earlier.standingOf(own);
  if (standing === 'lent') return { type: 'taken', earlier: own };
  if (standing === 'spent')
    return { type: 'misfit', mismatch: { kind: 'reused-key', earlier: own } };
  // A service that has taken it for another request before will do so again.
  const { kind, of } = own.mismatch ?? {};
  const shadowing = kind === 'reused-key' ? earlier.withKey.filter(({ id }) => id === of) : [];
  return asReusedKey(request, shadowing, earlier) ?? FITS;
}

function asNew(request: KeyedRequest, earlier: Earlier): Verdict {
  if (earlier.isIncomplete && request.hasCallKey && earlier.own === undefined)
    return { type: 'misfit', mismatch: { kind: 'unknown' } };
  return { type: 'fits', mismatch: doubtAbout(earlier) };
}

/** The verdict for a request that leaves whether or not it fits. */
const leavesAnyway = (verdict: Verdict): Verdict =>
  verdict.type === 'misfit'
    ? { type: 'fits', mismatch: verdict.doubt ?? verdict.mismatch }
    : verdict;

function asMendedAgain(request: KeyedRequest, own: Known, earlier: Earlier): Verdict {
  const others = earlier.withKey.filter((one) => one !== own);
  return leavesAnyway(
    asMoved(request, earlier) ?? asReusedKey(request, others, earlier) ?? asNew(request, earlier),
  );
}

export function judgeRequest(request: KeyedRequest, earlier: Earlier): Verdict {
  const { own, withKey } = earlier;
  // A request that its call has mended under the same key may be sent again as it was, to be refused again.
  if (own?.isMended === true && own.outcome !== 'acted')
    return asMendedAgain(request, own, earlier);
  if (own !== undefined && own.outcome !== 'refused') return asRepeat(request, own, earlier);
  const others = withKey.filter((one) => one !== own);
  const reused = asReusedKey(request, others, earlier);
  const moved = asMoved(request, earlier);
  // A refused request is no other one that has moved, though it may equal one.
  if (own !== undefined && moved !== undefined) return reused ?? leavesAnyway(moved);
  return moved ?? reused ?? asNew(request, earlier);
}
