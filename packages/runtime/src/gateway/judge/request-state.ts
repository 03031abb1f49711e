/**
 * The state of one unsafe request over all the times that it was sent, and the pure functions that change it.
 * The state has three independent parts: what the service did, what the call has learnt, and whether a person
 * has to look.
 *
 * ## A repeat after a 500
 *
 * A service may act and then answer 500, so that response leaves the effect `unknown`. What follows depends
 * on the repeat. compare-request.ts makes these decisions, and request-state.test.ts has a script for each.
 *
 *   The repeat has                      It is
 *   the same key and content            sent, because the service can recognize it
 *   no key                              sent, and marks the run as `after-doubt`
 *   a new random key, in a later try    sent under the first key
 *   another call key, in that attempt   sent, and marks the run as `after-doubt`
 *   another call key, in a later one    a conflict (`moved`), because the service would act again
 *   the same call key, other content    a conflict (`reused-key`), if the attempt has not sent the first
 *
 * A conflict stops the run, or with `"onMismatch": "send"` is sent and marks the run. The response to a
 * repeat with the same key and content changes the effect as follows:
 *
 *   2xx or 3xx                          `acted`
 *   a final 4xx, such as 402            still `unknown`, but with the denial `rejected`. If the service had
 *                                       acted, it would have repeated its first response
 *   409, 429, another 5xx, or nothing   still `unknown`
 *
 * When the run ends, request-account.ts reports an `unknown` request only if no committed call has received a
 * response that tells what became of it. A 409 counts as such a response; a 429, a 5xx or a timeout does not.
 */
import { assert, type Delivery, mayHaveActed } from '@stormglass/core';
import type { FetchOutcome } from '../../protocol/values/outbound.ts';
import { isFinalRejection } from './receipts.ts';

/**
 * The deliveries from core that matter for a repeat. `rejected` includes `not-sent`, since the service did
 * not act in either case. `unknown` includes `failed`, since the service may have acted.
 */
export type KnownDelivery = Extract<Delivery, 'rejected' | 'unknown' | 'acted'>;

/** The service's statement that it has not acted: a final 4xx for a repeat, or nothing but 503s. */
export type Denial = 'rejected' | 'unavailable';

/** The most that the service may have done. */
export type Effect =
  | { readonly delivery: 'rejected' }
  | { readonly delivery: 'unknown'; readonly denial: Denial | undefined }
  | { readonly delivery: 'acted' };

/**
 * Whether the request's call knows its effect.
 *
 * - `awaited`: the request is in flight, and a call is waiting for the response.
 * - `abandoned`: the request is in flight, and a call has ended without learning its effect.
 * - `received`: the last call received the outcome.
 * - `missed`: the last call ended first, or received an error for a repeat although an earlier transmission
 *   had a greater effect.
 */
export type Reply = 'awaited' | 'abandoned' | 'received' | 'missed';

/**
 * Whether the request needs attention, as of the last checkpoint.
 * - `unaccounted`: nothing accounts for it yet.
 * - `accounted`: it needs no action.
 * - `reported`: a checkpoint has put its run into *To do* for it.
 * - `withdrawn`: it was reported, and has been accounted for since.
 */
export type Account = 'unaccounted' | 'accounted' | 'reported' | 'withdrawn';

export interface RequestState {
  readonly effect: Effect;
  readonly reply: Reply;
  readonly account: Account;
}

const WEIGHTS: Readonly<Record<KnownDelivery, number>> = { rejected: 0, unknown: 1, acted: 2 };

export const outweighs = (a: Effect, b: Effect): boolean =>
  WEIGHTS[a.delivery] > WEIGHTS[b.delivery];

export const effectOf = (delivery: KnownDelivery, denial?: Denial): Effect =>
  delivery === 'unknown' ? { delivery, denial } : { delivery };

export const denialOf = (effect: Effect | undefined): Denial | undefined =>
  effect?.delivery === 'unknown' ? effect.denial : undefined;

export function knownDeliveryOf({ delivery }: FetchOutcome): KnownDelivery {
  if (delivery === 'acted') return delivery;
  return mayHaveActed(delivery) ? 'unknown' : 'rejected';
}

export const isInFlight = ({ reply }: RequestState): boolean =>
  reply === 'awaited' || reply === 'abandoned';

export const isMissed = ({ reply }: RequestState): boolean =>
  reply === 'missed' || reply === 'abandoned';

/** Whether the service may have acted on the request, and its call does not know. */
export const isInDoubt = (state: RequestState): boolean =>
  isMissed(state) || (state.effect.delivery === 'unknown' && !isInFlight(state));

export const isAccountedFor = ({ account }: RequestState): boolean =>
  account === 'accounted' || account === 'withdrawn';

export const wasReported = ({ account }: RequestState): boolean =>
  account === 'reported' || account === 'withdrawn';

export function accountOf(facts: {
  readonly isAccountedFor: boolean;
  readonly wasReported: boolean;
}): Account {
  if (facts.wasReported) return facts.isAccountedFor ? 'withdrawn' : 'reported';
  return facts.isAccountedFor ? 'accounted' : 'unaccounted';
}

/** The state after the request is sent, for the first time or as a repeat. */
export function afterSending(state: RequestState): RequestState {
  const hasActed = state.effect.delivery === 'acted';
  return {
    effect: hasActed ? state.effect : effectOf('unknown'),
    reply: isMissed(state) ? 'abandoned' : 'awaited',
    // A committed error does not account for what the service may do now.
    account: accountOf({
      isAccountedFor: hasActed && isAccountedFor(state),
      wasReported: wasReported(state),
    }),
  };
}

/** The state once no outcome can arrive any more, as when a crash has left an intent without a response. */
export const afterFlight = (state: RequestState): RequestState => ({
  ...state,
  reply: isMissed(state) ? 'missed' : 'received',
});

/**
 * The state after the outcome of one transmission arrives. It never undoes what an earlier transmission may
 * have done.
 * @param before the effect before this transmission; `undefined` if it was the first
 * @param hasCallEnded whether the call ended before the outcome arrived
 */
export function afterOutcome(
  state: RequestState,
  before: Effect | undefined,
  outcome: FetchOutcome,
  hasCallEnded: boolean,
): RequestState {
  const own = knownDeliveryOf(outcome);
  // An equal request may have been answered meanwhile.
  const earlier = state.effect.delivery === 'acted' ? state.effect : before;
  const delivery =
    earlier !== undefined && outweighs(earlier, effectOf(own)) ? earlier.delivery : own;
  assert(
    state.effect.delivery !== 'acted' || delivery === 'acted',
    'an effect of acted never changes',
  );
  // Keep a final rejection that is already known. It was the response to a later transmission.
  const denial = denialOf(state.effect) === 'rejected' ? 'rejected' : denialAfter(before, outcome);
  // The call sees only this outcome, and may wrongly conclude that an earlier transmission did nothing.
  const isUnknownToCall = delivery !== own || (hasCallEnded && own !== 'rejected');
  return {
    ...state,
    effect: effectOf(delivery, denial),
    reply: isUnknownToCall ? 'missed' : 'received',
  };
}

function denialAfter(before: Effect | undefined, outcome: FetchOutcome): Denial | undefined {
  if (isFinalRejection(outcome)) return 'rejected';
  if (knownDeliveryOf(outcome) === 'rejected') return denialOf(before);
  const wasClear =
    before === undefined || before.delivery === 'rejected' || denialOf(before) !== undefined;
  return wasClear && outcome.type === 'response' && outcome.status === 503
    ? 'unavailable'
    : undefined;
}
