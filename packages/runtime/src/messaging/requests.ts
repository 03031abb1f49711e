/**
 * Request and reply over a transport that may lose, duplicate and reorder messages. It handles request
 * numbers, retries, timeouts and late replies.
 *
 * A request ends exactly once: by its first reply, by its timeout, or by `cancel` or `close`. A request
 * without `retryMs` and `timeoutMs` sets no timer.
 *
 * A slow reply does not imply that the request was lost, and duplicates would only slow it further. So over a
 * lossless transport, requests are retried by {@link Requests.resend}, and the timer is a last resort.
 */
import { InFlightMap, type StorageId } from '@stormglass/core';
import { firstRequest, LOSSLESS_RETRY_MS, RETRY_BACKLOG_BYTES_MAX } from '../limits.ts';
import type { Ports } from '../ports/ports.ts';
import type { Cancel } from '../ports/timers.ts';
import { type Address, storageAddress } from '../protocol/address.ts';
import type { RoleMessage } from '../protocol/role-message.ts';

type RequestPorts = Pick<Ports, 'clock' | 'timers' | 'transport'>;

const DOUBLINGS_MAX = 3;

interface RequestOptions {
  /** Sends the request again at this interval, under the same number. It must be idempotent. */
  readonly retryMs?: number;
  /**
   * Set if nothing would report the loss of this request. `retryMs` then applies even on a lossless
   * transport, as it does with `triesMax`.
   */
  readonly isLostSilently?: boolean;
  /** With `retryMs`: the recipient of every try, for {@link Requests.resend}. `send` fills this in itself. */
  readonly to?: Address;
  /** With `retryMs`: times out one interval after this many tries. Unlimited by default. */
  readonly triesMax?: number;
  /** Times out this long after the first try. */
  readonly timeoutMs?: number;
  /**
   * Runs instead of `onReply` if the request times out. The recipient may still have acted on the request.
   */
  readonly onTimeout?: () => void;
}

interface PendingRequest<Reply> {
  readonly onReply: (reply: Reply) => void;
  readonly to: Address | undefined;
  /** Sends the next try; absent if the request is not repeated. */
  retry: (() => void) | undefined;
  /** The time of the first try, if the request is repeated. */
  sinceUs: number | undefined;
  cancelRetry: Cancel | undefined;
  cancelTimeout: Cancel | undefined;
}

export class Requests<Reply> {
  readonly #ports: RequestPorts;
  readonly #pending = new InFlightMap<number, PendingRequest<Reply>>();
  #lastNumber: number;

  /** Each incarnation of a role has its own range of numbers, so it ignores replies to its predecessors. */
  constructor(ports: RequestPorts, incarnation = 0) {
    this.#ports = ports;
    this.#lastNumber = firstRequest(incarnation);
  }

  /** The number for a new request. */
  nextNumber(): number {
    this.#lastNumber += 1;
    return this.#lastNumber;
  }

  /** Sends a message numbered by {@link nextNumber}. `onReply` may run before this returns. */
  send(
    to: Address,
    message: RoleMessage & { readonly request: number },
    onReply: (reply: Reply) => void,
    options?: RequestOptions,
  ): void {
    const { transport } = this.#ports;
    if (options === undefined) {
      this.#add(message.request, onReply);
      transport.send(to, message);
    } else {
      this.start(message.request, () => transport.send(to, message), onReply, { ...options, to });
    }
  }

  /**
   * Like {@link send}, for a request whose message or route differs between tries. `transmit` sends one
   * try; `tries` counts from 1.
   */
  start(
    request: number,
    transmit: (tries: number) => void,
    onReply: (reply: Reply) => void,
    { to, retryMs, isLostSilently, triesMax = Infinity, timeoutMs, onTimeout }: RequestOptions = {},
  ): void {
    const { clock, timers, transport } = this.#ports;
    const pending = this.#add(request, onReply, to);
    const timeOut = (): void => {
      this.cancel(request);
      onTimeout?.();
    };
    const isUnlimited = triesMax === Infinity;
    const isAnnounced = transport.isLossless === true && isUnlimited && isLostSilently !== true;
    let tries = 0;
    const wait = (doublings: number): void => {
      if (retryMs === undefined) return;
      const delayMs = isAnnounced ? LOSSLESS_RETRY_MS * 2 ** doublings : retryMs;
      pending.cancelRetry = timers.after(delayMs, () => {
        if (tries >= triesMax) timeOut();
        else if (isUnlimited && this.#isBacklogged(to)) wait(doublings);
        else tryOnce(Math.min(doublings + 1, DOUBLINGS_MAX));
      });
    };
    // Timers are set first, because the reply that cancels them may arrive inside `transmit`.
    const tryOnce = (doublings = 0): void => {
      tries += 1;
      wait(doublings);
      transmit(tries);
    };
    if (retryMs !== undefined && isUnlimited) {
      pending.retry = tryOnce;
      pending.sinceUs = clock.nowUs();
    }
    if (timeoutMs !== undefined) pending.cancelTimeout = timers.after(timeoutMs, timeOut);
    tryOnce();
  }

  /** Immediately resends every pending request to any of these storage nodes. */
  resend(nodes: readonly StorageId[]): void {
    const addresses = new Set<Address | undefined>(nodes.map(storageAddress));
    for (const request of this.pendingNumbers()) {
      const pending = this.#pending.get(request);
      if (pending?.retry === undefined || !addresses.has(pending.to)) continue;
      pending.cancelRetry?.();
      pending.retry();
    }
  }

  /** The age of the oldest pending request among those that are retried until they get a reply. */
  longestWaitMs(): number {
    for (const { sinceUs } of this.#pending.values())
      if (sinceUs !== undefined) return (this.#ports.clock.nowUs() - sinceUs) / 1_000;
    return 0;
  }

  /** Ends the request and runs its `onReply`. Returns false for a late, repeated or unknown reply. */
  onReply(request: number, reply: Reply): boolean {
    const pending = this.#remove(request);
    pending?.onReply(reply);
    return pending !== undefined;
  }

  isPending(request: number): boolean {
    return this.#pending.has(request);
  }

  /** Numbers of the requests that have not ended, oldest first. */
  pendingNumbers(): number[] {
    return [...this.#pending.keys()];
  }

  /** Ends the request without a callback. Does nothing if it has ended already. */
  cancel(request: number): void {
    this.#remove(request);
  }

  /** Cancels every pending request. */
  close(): void {
    for (const request of this.#pending.keys()) this.#remove(request);
  }

  #isBacklogged(to: Address | undefined): boolean {
    const { backlogBytes } = this.#ports.transport;
    return to !== undefined && (backlogBytes?.(to) ?? 0) > RETRY_BACKLOG_BYTES_MAX;
  }

  #add(request: number, onReply: (reply: Reply) => void, to?: Address): PendingRequest<Reply> {
    const pending = {
      onReply,
      to,
      retry: undefined,
      sinceUs: undefined,
      cancelRetry: undefined,
      cancelTimeout: undefined,
    };
    this.#pending.set(request, pending);
    return pending;
  }

  #remove(request: number): PendingRequest<Reply> | undefined {
    const pending = this.#pending.get(request);
    if (pending === undefined) return undefined;
    this.#pending.delete(request);
    pending.cancelRetry?.();
    pending.cancelTimeout?.();
    return pending;
  }
}
