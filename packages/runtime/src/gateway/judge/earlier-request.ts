/**
 * The repeat guard's record of an unsafe request that the run has sent, and its conversion to and from the
 * stored form. Some stored fields have other names.
 */
import { pathOfCallName, tagOfText } from '@stormglass/core';
import type {
  KeptRequest,
  KeyedRequest,
  RequestClaim,
} from '../../protocol/values/keyed-requests.ts';
import { isInLaterTry } from './later-tries.ts';
import {
  accountOf,
  denialOf,
  type Effect,
  effectOf,
  isAccountedFor,
  isMissed,
  type RequestState,
  wasReported,
} from './request-state.ts';

/**
 * - `repeated`: a call has sent the request, or has received its recorded outcome.
 * - `response-reused`: a call with another key has received its response, and has sent nothing.
 */
export type Use = 'repeated' | 'response-reused';

/**
 * An earlier request as one attempt sees it. `open`: neither that attempt nor a committed call has used it.
 * `reuse-committed`: a checkpoint has committed the call that reused its response.
 */
export type RequestStatus = Use | 'open' | 'reuse-committed';

type OfState = 'outcome' | 'denial' | 'isUnheard' | 'isAccountedFor' | 'isTold';
type Renamed = 'question' | 'isMended' | 'wasAsked' | 'committed' | 'lentTo';

export interface EarlierRequest extends Omit<KeptRequest, OfState | Renamed> {
  /** The same for all requests with one key and one content. */
  readonly id: string;
  state: RequestState;
  /**
   * The ordinal under which the request was last sent in this segment. 0 if only an earlier segment sent it.
   */
  lastOrdinal: number;
  /** A digest of the URL of the last safe request to the same host before this request. */
  readonly lookup: string | undefined;
  /** It was rejected, and the same try then sent other content under its key. */
  isCorrected: boolean | undefined;
  /**
   * The run has sent the request's `lookup` again, and so has asked the service what became of the request.
   */
  wasLookedUpAgain: boolean | undefined;
  /** Set if a checkpoint has committed a call that used it. `call` then names that call. */
  readonly committedUse: Use | undefined;
  /** The `key` of the request for which that call has reused its response. */
  readonly reusedByKey: string | undefined;
}

export const keyAtHost = (host: string, text: string): string =>
  tagOfText(`${host.toLowerCase()} ${text}`);

export type OfCall = Pick<KeyedRequest, 'keyPath' | 'call'>;

/** Names a request's call in every attempt and retry, even if its item has moved or its node was renamed. */
export const keyPathOfRequest = ({ keyPath, call }: OfCall): string =>
  keyPath ?? pathOfCallName(call);

/**
 * A node's `retry` opens a committed request only for its own later try. That try may find the committed
 * writes and skip the request, so another call that reused the response would never be acted on. If the node
 * was renamed during that try, only the key path still identifies the call.
 */
export const isReopenedFor = (asker: OfCall, committed: EarlierRequest): boolean =>
  isInLaterTry(asker.call, committed.call) ||
  (committed.isReopened === true && keyPathOfRequest(asker) === keyPathOfRequest(committed));

export const idOfRequest = ({ key, digest }: Pick<KeyedRequest, 'key' | 'digest'>): string =>
  tagOfText(`${key} ${digest}`);

type StoredUse = Extract<RequestClaim['how'], 'repeated' | 'lent'>;

export const useOfStored = (how: StoredUse): Use => (how === 'lent' ? 'response-reused' : how);
export const storedUseOf = (use: Use): StoredUse => (use === 'response-reused' ? 'lent' : use);

/** Records and receipts use the older name `refused` for the delivery `rejected`. */
const storedOutcomeOf = ({ delivery }: Effect): KeptRequest['outcome'] =>
  delivery === 'rejected' ? 'refused' : delivery;

/**
 * The receipt includes the effect, because a committed error must not account for a later success of the same
 * request.
 */
export const receiptOfEffect = (id: string, effect: Effect): string =>
  `${id} ${storedOutcomeOf(effect)}`;

export const receiptOfAnswer = ({ id, state }: EarlierRequest): string =>
  receiptOfEffect(id, state.effect);

export function fromStored(stored: KeptRequest): EarlierRequest {
  const { outcome, denial, isUnheard, isAccountedFor: isAccounted, isTold, ...rest } = stored;
  const { question, isMended, wasAsked, committed, lentTo, ...same } = rest;
  return {
    ...same,
    id: idOfRequest(stored),
    state: {
      effect: effectOf(outcome === 'refused' ? 'rejected' : outcome, denial),
      reply: isUnheard === true ? 'missed' : 'received',
      account: accountOf({
        isAccountedFor: isAccounted,
        wasReported: isTold === true,
      }),
    },
    lastOrdinal: 0,
    lookup: question,
    isCorrected: isMended,
    wasLookedUpAgain: wasAsked,
    committedUse: committed && useOfStored(committed),
    reusedByKey: lentTo,
  };
}

export function toStored(request: EarlierRequest): KeptRequest {
  const { id: _id, lastOrdinal: _lastOrdinal, keepsResponse: _keepsResponse, ...rest } = request;
  const { state, lookup, isCorrected, wasLookedUpAgain, committedUse, reusedByKey, ...same } = rest;
  return {
    ...same,
    outcome: storedOutcomeOf(state.effect),
    denial: denialOf(state.effect),
    isUnheard: isMissed(state) || undefined,
    isAccountedFor: isAccountedFor(state),
    isTold: wasReported(state) || undefined,
    question: lookup,
    isMended: isCorrected,
    wasAsked: wasLookedUpAgain,
    committed: committedUse && storedUseOf(committedUse),
    lentTo: reusedByKey,
  };
}
