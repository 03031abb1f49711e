/**
 * The gateway's ports for the requests of functions. The server provides them with its `Outbound` and its
 * store, and the Lab with an experiment's responses. No promise here rejects.
 */
import type { InvocationId, NodeId, SpaceId } from '@stormglass/core';
import type { LoadedParts } from '../protocol/values/item-results.ts';
import type {
  FetchOutcome,
  FetchRequest,
  HmacOutcome,
  HmacRequest,
  UnsafeRequest,
} from '../protocol/values/outbound.ts';

export interface FetchOrigin {
  readonly space: SpaceId;
  readonly invocation: InvocationId;
  readonly node: NodeId;
}

export interface SentRequest {
  readonly outcome: Promise<FetchOutcome>;
  /** Gives the request up. Its outcome does not count afterwards. */
  readonly abort: () => void;
}

export interface FetchService {
  readonly send: (
    origin: FetchOrigin,
    request: FetchRequest,
    limits: { readonly timeoutMs: number; readonly responseBytesMax: number },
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
  /** A text that only equal requests share. The `boundary` is left out of the body's delimiters. */
  readonly digest: (request: FetchRequest, boundary?: string) => string;
}

export interface ResponseRecord {
  /** Identifies the request within its run, in every attempt. */
  readonly key: string;
  /** Counts the requests of the run, from 1. */
  readonly ordinal: number;
  /** The outcome for a new attempt. */
  readonly outcome: FetchOutcome;
  /** Absent for a safe request, and in the records of the last release. */
  readonly unsafe?: UnsafeRequest | undefined;
}

/** Keeps the responses of one space's runs beyond this process. */
export interface ResponseKeeper {
  /** The run's records from before a restart, or from another machine. */
  readonly load: (invocation: InvocationId) => Promise<readonly ResponseRecord[]>;
  /** Resolves when the record is as durable as its run. */
  readonly save: (invocation: InvocationId, recorded: ResponseRecord) => Promise<void>;
  /** The parts in which the controller keeps the results of a suspended list's items. */
  readonly loadParts: (segment: InvocationId, parts: readonly string[]) => Promise<LoadedParts>;
  /** Offers a response of a traced run to the history. */
  readonly archive: (invocation: InvocationId, ordinal: number, outcome: FetchOutcome) => void;
}
