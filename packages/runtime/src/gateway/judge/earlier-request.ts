/**
 * The repeat guard's record of a keyed request that the run has sent, and its conversion from and to the
 * stored form, whose fields keep the names of the release that added them.
 */
import { tagOfText } from '@stormglass/core';
import type {
  KeptRequest,
  KeyedRequest,
  RequestClaim,
} from '../../protocol/values/keyed-requests.ts';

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

type Renamed = 'question' | 'isUnheard' | 'isMended' | 'wasAsked' | 'committed' | 'lentTo';

export interface EarlierRequest extends Omit<KeptRequest, Renamed> {
  /** The same for all requests with one key and one content. */
  readonly id: string;
  /** It has been sent, and its outcome may still come. */
  isInProgress: boolean;
  /**
   * The ordinal of its last sending among the segment's requests; 0 if only an earlier segment has sent it.
   */
  lastOrdinal: number;
  /** A digest of the URL of the last safe request to its host before it. */
  readonly lookup: string | undefined;
  /** Its last call has not learnt its `outcome`: the call ended first, or got an error for a repeat. */
  isOutcomeMissed: boolean | undefined;
  /** It was rejected, and the same try then sent other content under its key. */
  isCorrected: boolean | undefined;
  /** The run has sent its `lookup` again, and so has asked the service what became of it. */
  wasLookedUpAgain: boolean | undefined;
  /** Set if a checkpoint has committed a call that used it. `call` then names that call. */
  readonly committedUse: Use | undefined;
  /** The `key` of the request for which that call has reused its response. */
  readonly reusedByKey: string | undefined;
}

export const idOfRequest = ({ key, digest }: Pick<KeyedRequest, 'key' | 'digest'>): string =>
  tagOfText(`${key} ${digest}`);

type StoredUse = Extract<RequestClaim['how'], 'repeated' | 'lent'>;

export const useOfStored = (how: StoredUse): Use => (how === 'lent' ? 'response-reused' : how);
export const storedUseOf = (use: Use): StoredUse => (use === 'response-reused' ? 'lent' : use);

export function fromStored(stored: KeptRequest): EarlierRequest {
  const { question, isUnheard, isMended, wasAsked, committed, lentTo, ...same } = stored;
  return {
    ...same,
    id: idOfRequest(stored),
    isInProgress: false,
    lastOrdinal: 0,
    isAccountedFor: stored.isAccountedFor ?? committed !== undefined,
    lookup: question,
    isOutcomeMissed: isUnheard,
    isCorrected: isMended,
    wasLookedUpAgain: wasAsked,
    committedUse: committed && useOfStored(committed),
    reusedByKey: lentTo,
  };
}

export function toStored(request: EarlierRequest): KeptRequest {
  const {
    id: _id,
    isInProgress: _isInProgress,
    lastOrdinal: _lastOrdinal,
    keepsResponse: _keepsResponse,
    ...rest
  } = request;
  const { lookup, isOutcomeMissed, isCorrected, wasLookedUpAgain, ...others } = rest;
  const { committedUse, reusedByKey, ...same } = others;
  return {
    ...same,
    question: lookup,
    isUnheard: isOutcomeMissed,
    isMended: isCorrected,
    wasAsked: wasLookedUpAgain,
    committed: committedUse && storedUseOf(committedUse),
    lentTo: reusedByKey,
  };
}

/** Whether the service may have acted on the request, and its call does not know. */
export const isInDoubt = ({ outcome, isInProgress, isOutcomeMissed }: EarlierRequest): boolean =>
  isOutcomeMissed === true || (outcome === 'unknown' && !isInProgress);
