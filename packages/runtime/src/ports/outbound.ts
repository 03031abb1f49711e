/**
 * Sends the HTTP requests of functions. Workers have no network and only readable secrets, so the server of
 * their machine does it for them.
 */
import type { Delivery, SpaceId } from '@stormglass/core';
import type { HmacRequest } from '../protocol/values/outbound.ts';

export type HeaderList = readonly (readonly [name: string, value: string])[];

/** URL, headers and a text body may have placeholders of secrets. */
export interface OutboundRequest {
  readonly method: string;
  readonly url: string;
  readonly headers: HeaderList;
  readonly body?: string | Uint8Array | undefined;
  readonly redirect: 'follow' | 'manual' | 'error';
  /**
   * A library that speaks HTTP itself has written the request, and follows redirects. The URL's path is sent
   * as it is, the response keeps its compression, and a body of any type may stream.
   */
  readonly isVerbatim?: true | undefined;
  /** A 301 to an unsafe method is the response, and is not followed. */
  readonly stopAt301?: true | undefined;
}

/** The headers describe the body. The values of secrets are replaced by their placeholders everywhere. */
export interface OutboundResponse {
  readonly status: number;
  readonly statusText: string;
  readonly url: string;
  readonly isRedirected: boolean;
  /** The status, 301 or 302, of the redirect that turned a POST into a GET without its body. */
  readonly becameGetAt?: number | undefined;
  /** Absent if a mock has answered. */
  readonly delivery?: Delivery | undefined;
  readonly headers: HeaderList;
  readonly body: Uint8Array;
  /** Set in place of the body if that streams. Gives its next bytes, and `undefined` at its end. */
  readonly next?: (() => Promise<OutboundResult<Uint8Array | undefined>>) | undefined;
}

/** The `code` of the `TypeError` with which `fetch` rejects. */
export type FetchErrorCode =
  | 'host-not-allowed'
  | 'secret-not-allowed'
  | 'secret-not-found'
  | 'fetch-failed';

export type OutboundResult<T> =
  | { readonly ok: true; readonly value: T }
  | {
      readonly ok: false;
      readonly code: FetchErrorCode;
      readonly message: string;
      /** The delivery of a request that has failed. */
      readonly delivery?: Delivery | undefined;
    };

export interface OutboundLimits {
  readonly timeoutMs: number;
  readonly responseBytesMax: number;
  /** If set, a response of events or of JSON lines streams, up to so many bytes. */
  readonly streamedBytesMax?: number | undefined;
  /** Beside `streamedBytesMax`: a response of any other type streams too. */
  readonly streamsAnyType?: boolean | undefined;
  /** An `AbortSignal`: nobody waits for the response any more, so the connection can be closed. */
  readonly signal?:
    | {
        readonly aborted: boolean;
        readonly addEventListener: (type: 'abort', listener: () => void) => void;
      }
    | undefined;
}

/** No method rejects. */
export interface Outbound {
  readonly send: (
    space: SpaceId,
    request: OutboundRequest,
    limits: OutboundLimits,
  ) => Promise<OutboundResult<OutboundResponse>>;
  /** Whether the owner has listed this host of a URL, with its port if it has one, as harmless. */
  readonly isHarmless?: ((space: SpaceId, host: string) => boolean) | undefined;
  /** An HMAC with the secret's value as the key, encoded as the request's options say. */
  readonly hmac: (space: SpaceId, request: HmacRequest) => Promise<OutboundResult<Signature>>;
}

interface Signature {
  readonly hex: string;
  /** The state of the secrets with which it was made. Without it, no worker remembers the signature. */
  readonly secretsStamp?: string;
}
