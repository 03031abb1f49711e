/**
 * The ports through which the gateway sends functions' HTTP requests. The server implements them with its
 * `Outbound` and its store, and the Lab with an experiment's responses. No promise here rejects.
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
import type { CallClocks } from '../protocol/values/clock-readings.ts';

export interface FetchOrigin {
  readonly space: SpaceId;
  readonly invocation: InvocationId;
  readonly node: NodeId;
}

/** A response whose body is still arriving. */
export interface OpenResponse {
  /** The response's head, which has `isStreamed` set and no body. */
  readonly head: FetchOutcome;
  /**
   * Resolves to the next bytes, as an outcome with `isStreamed` set. Resolves to `undefined` at the end, even
   * after an error.
   */
  readonly read: () => Promise<FetchOutcome | undefined>;
  /** Receives the rest of the body without waiting for reads, up to the size limit of a whole response. */
  readonly drain: () => void;
}

export interface SentRequest {
  /**
   * Resolves when the body has ended. If the body was too large to keep, the outcome omits it and has
   * `isStreamed` set.
   */
  readonly outcome: Promise<FetchOutcome>;
  /** Resolves when the head of a streamed response arrives. Never resolves for other responses. */
  readonly opened?: Promise<OpenResponse> | undefined;
  /** Aborts the request. Its outcome is ignored afterwards. */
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
  /**
   * Returns the link that resumes the wait at this path, and possibly a warning for the run's log. Absent if
   * the host has no resume links.
   */
  readonly resumeUrl?:
    | ((
        space: SpaceId,
        run: InvocationId,
        path: string,
      ) => Promise<{ readonly url: string; readonly warning?: string | undefined }>)
    | undefined;
  readonly isHarmless?: Outbound['isHarmless'];
  /**
   * Returns a digest that only equal requests share. The multipart `boundary` is excluded from the body's
   * delimiters.
   */
  readonly digest: (request: FetchRequest, boundary?: string) => string;
}

/** The caller of an HTTP endpoint, which receives a run's response before the run ends. */
export interface ChunkListener {
  /** Resolves when there is room for the next chunk, or with false if the caller has hung up. */
  readonly write: (chunk: SentChunk) => Promise<boolean>;
  /** Resolves when the caller has hung up, and otherwise never. */
  readonly hungUp: Promise<void>;
}

export interface ResponseRecord {
  /** Identifies the request within its run, in every attempt. */
  readonly key: string;
  /** The request's sequence number within its run, starting at 1. */
  readonly ordinal: number;
  /** The outcome to replay to a new attempt. */
  readonly outcome: FetchOutcome;
  /** Absent for a safe request. A stored record of an unsafe request may lack it too. */
  readonly unsafe?: UnsafeRequest | undefined;
  /**
   * Set if the record is an intent, not a response. An intent is saved before an unsafe request is sent.
   * Unless another record has the same `ordinal`, the outcome of that request is unknown.
   */
  readonly intent?: Intent | undefined;
  /**
   * Set if the record notes that the shielded node at this path is starting. Such a record is not a response,
   * and its `ordinal` is 0.
   */
  readonly shield?: string | undefined;
  /**
   * Set if the record notes that a call which made an unsafe request returned this JSON. Like `shield`, it is
   * not a response and has `ordinal` 0.
   */
  readonly returned?: { readonly node: string; readonly value: string } | undefined;
  /**
   * Set if the record notes that an attempt handled an earlier keyed request without sending it. Like
   * `shield`, it is not a response and has `ordinal` 0.
   */
  readonly claim?: RequestClaim | undefined;
  /** True if the call that made this keyed request ended before the response arrived. */
  readonly isUnheard?: boolean | undefined;
}

export interface Intent extends Pick<InterruptedRequest, 'url' | 'idempotencyKey'> {
  /** The key of the request's response. */
  readonly request: string;
  /** The keys of the safe requests that led up to this request. */
  readonly after: readonly string[];
  /** The items whose key the request sends. */
  readonly items?: readonly SentItem[] | undefined;
  /** The clock readings that led up to the request, and that no earlier intent has. */
  readonly clocks?: CallClocks | undefined;
  /** Set if the request has an idempotency key. `attempt` comes from `attemptTagOf`. */
  readonly keyed?: { readonly attempt: string; readonly request: KeyedRequest } | undefined;
}

/** The failure for an intent that is not saved because its run ended while waiting for a controller. */
export const ENDED_BEFORE_INTENT: Failure = {
  type: 'unavailable',
  detail:
    'The run ended before the controller could record its request, so the request was not sent.',
};

/** Persists the responses of one space's runs, so that they outlive this process. */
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
  /** Loads the parts in which the controller stores the results of a suspended list's items. */
  readonly loadParts: (segment: InvocationId, parts: readonly string[]) => Promise<LoadedParts>;
  /**
   * Offers a response of a traced run to the history. `digest` is set for an unsafe request that was sent.
   */
  readonly archive: (
    invocation: InvocationId,
    ordinal: number,
    outcome: FetchOutcome,
    digest?: string,
  ) => void;
  /**
   * Offers a request of a traced run to the history.
   * @param name the request's ordinal, or its `sendAs` if a dry run is holding it
   */
  readonly archiveRequest: (invocation: InvocationId, name: string, request: FetchRequest) => void;
}
