/**
 * Sends the HTTP requests of functions. Workers have no network access and know only the secrets marked as
 * readable, so their machine's server sends the requests for them.
 */
import type { Delivery, SpaceId } from '@stormglass/core';
import type { HmacRequest } from '../protocol/values/outbound.ts';

export type HeaderList = readonly (readonly [name: string, value: string])[];

/** An outgoing request. Its URL, headers and text body may contain placeholders for secrets. */
export interface OutboundRequest {
  readonly method: string;
  readonly url: string;
  readonly headers: HeaderList;
  readonly body?: string | Uint8Array | undefined;
  readonly redirect: 'follow' | 'manual' | 'error';
  /**
   * Set if the request comes from a library that implements HTTP itself and follows redirects itself. The
   * URL's path is sent unchanged, the response stays compressed, and a body of any type may be streamed.
   */
  readonly isVerbatim?: true | undefined;
  /** If set, a 302 response to an unsafe method is returned instead of being followed. */
  readonly stopAt302?: true | undefined;
  /** If set, a 2xx response whose body is a refusal, such as `{"ok": false}`, counts as rejected. */
  readonly judgeBody?: true | undefined;
}

/**
 * A response whose headers match the body as given here. The values of secrets are replaced by their
 * placeholders everywhere.
 */
export interface OutboundResponse {
  readonly status: number;
  readonly statusText: string;
  readonly url: string;
  readonly isRedirected: boolean;
  /** Absent if a mock has answered. */
  readonly delivery?: Delivery | undefined;
  readonly headers: HeaderList;
  readonly body: Uint8Array;
  /**
   * Set instead of the body if the response is streamed. Resolves to the next bytes, or to `undefined` at the
   * end.
   */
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
      /** Whether the failed request was sent, and how the service responded. */
      readonly delivery?: Delivery | undefined;
    };

export interface OutboundLimits {
  readonly timeoutMs: number;
  readonly responseBytesMax: number;
  /** If set, a response of server-sent events or JSON lines is streamed, up to this many bytes. */
  readonly streamedBytesMax?: number | undefined;
  /** With `streamedBytesMax`: responses of every other type are streamed too. */
  readonly streamsAnyType?: boolean | undefined;
  /**
   * An `AbortSignal` that fires when nothing is waiting for the response any more, so the connection can be
   * closed.
   */
  readonly signal?:
    | {
        readonly aborted: boolean;
        readonly addEventListener: (type: 'abort', listener: () => void) => void;
      }
    | undefined;
}

/** The port for outbound HTTP requests and signatures. None of its methods rejects. */
export interface Outbound {
  readonly send: (
    space: SpaceId,
    request: OutboundRequest,
    limits: OutboundLimits,
  ) => Promise<OutboundResult<OutboundResponse>>;
  /** Whether the owner has listed this host as harmless. `host` includes the port if the URL has one. */
  readonly isHarmless?: ((space: SpaceId, host: string) => boolean) | undefined;
  /** An HMAC with the secret's value as the key, encoded as the request's options say. */
  readonly hmac: (space: SpaceId, request: HmacRequest) => Promise<OutboundResult<Signature>>;
}

interface Signature {
  readonly hex: string;
  /**
   * Identifies the state of the secrets when the signature was made. Without it, workers do not cache the
   * signature.
   */
  readonly secretsStamp?: string;
}
