/**
 * The gateway's ports for the requests of functions. The server provides them with its `Outbound` and its
 * store, and the Lab with an experiment's responses. No promise here rejects.
 */
import type { Failure, InvocationId, NodeId, SpaceId } from '@stormglass/core';
import type { LoadedParts } from '../protocol/values/item-results.ts';
import type {
  FetchOutcome,
  FetchRequest,
  HmacOutcome,
  HmacRequest,
  InterruptedRequest,
  UnsafeRequest,
  SentChunk,
} from '../protocol/values/outbound.ts';
import type { Outbound, OutboundLimits } from './outbound.ts';
import type { SentItem } from '../protocol/values/family-keys.ts';
import type { KeyedRequest, RequestClaim } from '../protocol/values/keyed-requests.ts';

export interface FetchOrigin {
  readonly space: SpaceId;
  readonly invocation: InvocationId;
  readonly node: NodeId;
}

/** A response whose body still arrives. */
export interface OpenResponse {
  /** It says `isStreamed`, and has no body. */
  readonly head: FetchOutcome;
  /** The next bytes as an outcome that says `isStreamed`; `undefined` at the end, even after an error. */
  readonly read: () => Promise<FetchOutcome | undefined>;
  /** Takes the rest without waiting for reads, up to the size of a whole response. */
  readonly drain: () => void;
}

export interface SentRequest {
  /** Comes at the body's end. If that was too large to keep, the outcome lacks it and says `isStreamed`. */
  readonly outcome: Promise<FetchOutcome>;
  /** Resolves at the head of a response that streams, and otherwise never. */
  readonly opened?: Promise<OpenResponse> | undefined;
  /** Gives the request up. Its outcome does not count afterwards. */
  readonly abort: () => void;
}

export interface FetchService {
  readonly send: (
    origin: FetchOrigin,
    request: FetchRequest,
    limits: Pick<
      OutboundLimits,
      'timeoutMs' | 'responseBytesMax' | 'streamedBytesMax' | 'streamsAnyType'
    >,
  ) => SentRequest;
  readonly hmac: (space: SpaceId, request: HmacRequest) => Promise<HmacOutcome>;
  /** The link that resumes the wait at this path, and a warning for the run's log. Absent without links. */
  readonly resumeUrl?:
    | ((
        space: SpaceId,
        run: InvocationId,
        path: string,
      ) => Promise<{ readonly url: string; readonly warning?: string | undefined }>)
    | undefined;
  readonly isHarmless?: Outbound['isHarmless'];
  /** A string that only equal requests share. The `boundary` is left out of the body's delimiters. */
  readonly digest: (request: FetchRequest, boundary?: string) => string;
}

/** The caller of an HTTP endpoint, who gets a run's response before its end. */
export interface ChunkListener {
  /** Resolves when there is room for the next chunk, or with false if the caller has hung up. */
  readonly write: (chunk: SentChunk) => Promise<boolean>;
  /** Resolves when the caller has hung up, and otherwise never. */
  readonly hungUp: Promise<void>;
}

export interface ResponseRecord {
  /** Identifies the request within its run, in every attempt. */
  readonly key: string;
  /** Counts the requests of the run, from 1. */
  readonly ordinal: number;
  /** The outcome for a new attempt. */
  readonly outcome: FetchOutcome;
  /** Absent for a safe request, and in the records of early releases. */
  readonly unsafe?: UnsafeRequest | undefined;
  /**
   * The record is not a response: it is saved before an unsafe request leaves. Unless another record has its
   * `ordinal`, the outcome of that request is unknown.
   */
  readonly intent?: Intent | undefined;
  /** The record is not a response, and its `ordinal` is 0: the node at this path has a shield, and begins. */
  readonly shield?: string | undefined;
  /** Likewise: a call that has made an unsafe request has returned this JSON text. */
  readonly returned?: { readonly node: string; readonly value: string } | undefined;
  /** Likewise: an attempt has dealt with an earlier keyed request without sending it. */
  readonly claim?: RequestClaim | undefined;
  /** The call of a keyed request has ended before this response came. */
  readonly isUnheard?: boolean | undefined;
}

export interface Intent extends Pick<InterruptedRequest, 'url' | 'idempotencyKey'> {
  /** The key of the request's response. */
  readonly request: string;
  /** The keys of the safe requests that have led up to it. */
  readonly after: readonly string[];
  /** The items whose key it sends. */
  readonly items?: readonly SentItem[] | undefined;
  /** Set if it has an idempotency key. `attempt` is from `attemptTagOf`. */
  readonly keyed?: { readonly attempt: string; readonly request: KeyedRequest } | undefined;
}

/** The reason why an intent is not saved if its run has ended while it waited for a controller. */
export const ENDED_BEFORE_INTENT: Failure = {
  type: 'unavailable',
  detail: 'The run has ended before the controller could record its request, which was not sent.',
};

/** Keeps the responses of one space's runs beyond this process. */
export interface ResponseKeeper {
  /** The run's records from before a restart, or from another machine. */
  readonly load: (invocation: InvocationId) => Promise<readonly ResponseRecord[]>;
  /** Resolves when the record is as durable as its run. */
  readonly save: (invocation: InvocationId, recorded: ResponseRecord) => Promise<void>;
  /** Like `save`, but resolves only when the record is durable, or with the reason why it cannot be. */
  readonly saveIntent: (
    invocation: InvocationId,
    intent: ResponseRecord,
  ) => Promise<Failure | undefined>;
  /** The parts in which the controller keeps the results of a suspended list's items. */
  readonly loadParts: (segment: InvocationId, parts: readonly string[]) => Promise<LoadedParts>;
  /** Offers a response of a traced run to the history, with the digest of an unsafe request that has left. */
  readonly archive: (
    invocation: InvocationId,
    ordinal: number,
    outcome: FetchOutcome,
    digest?: string,
  ) => void;
  /**
   * Offers a request of a traced run to the history.
   * @param name its ordinal, or the `sendAs` of one that a dry run holds
   */
  readonly archiveRequest: (invocation: InvocationId, name: string, request: FetchRequest) => void;
}
