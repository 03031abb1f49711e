/**
 * A WebSocket that is back within 2 s of the network, even after a cut that closed nothing.
 *
 * Browsers delay new WebSockets by seconds once several have failed. So only the first attempt after a
 * silence is made blindly, and each further one waits until an HTTP request gets through.
 *
 * Where HTTP works and WebSockets do not, as behind some proxies, it polls, and tries a socket now and then.
 */
import type { Up } from '@stormglass/contract';
import { serverUrl } from '../address/base-path.ts';
import { type ClassFrame, ClassPoller, type ClassPollerOptions } from './class-poller.ts';

const TICK_MS = 600;
export const CUT_AFTER_MS = 2_000;
/** Keeps the probes that hang below the six connections that a browser opens to one server. */
const PROBE_TIMEOUT_MS = 4 * TICK_MS;
/** An attempt may last this many round trips before another one replaces it. */
const ATTEMPT_ROUND_TRIPS = 4;
/** The first attempt may fail with the network, but the second follows an HTTP request that got through. */
const ATTEMPTS_BEFORE_POLLING = 2;
/** While polling, the pause between attempts doubles from the one to the other. */
const RETRY_MS_MIN = 3_000;
const RETRY_MS_MAX = 24_000;

interface ClassSocketOptions extends ClassPollerOptions {
  /** Resolves to whether the server answers over HTTP and accepts this browser. */
  readonly probe: (timeoutMs: number) => Promise<boolean>;
  readonly onPollingChange: (isPolling: boolean) => void;
}

/** `undefined` if the browser or its settings forbid WebSockets. */
function openSocket(): WebSocket | undefined {
  try {
    // oxlint-disable-next-line no-restricted-globals -- the light pages have no Backend
    return new WebSocket(`${serverUrl().replace('http', 'ws')}/api/v1/events?images=false`);
  } catch {
    return undefined;
  }
}

export class ClassSocket {
  readonly #options: ClassSocketOptions;
  readonly #listening = new AbortController();
  readonly #ticker: ReturnType<typeof setInterval>;
  /** A silent socket stays open until an attempt succeeds, since the network may only be slow. */
  #socket: WebSocket | undefined;
  #attempt: { readonly socket: WebSocket; readonly startMs: number } | undefined;
  /** Runs while the server owes a frame. */
  #cutTimer: ReturnType<typeof setTimeout> | undefined;
  /** The attempts since the last frame. Each gets more time, so that a busy server can finish one. */
  #attemptCount = 0;
  #poller: ClassPoller | undefined;

  constructor(options: ClassSocketOptions) {
    this.#options = options;
    this.#ticker = setInterval(this.#tick, TICK_MS);
    for (const type of ['online', 'visibilitychange'])
      window.addEventListener(type, this.#tick, { signal: this.#listening.signal });
    this.#expectFrame();
    this.#connect();
  }

  /** Drops the frame if there is no connection. */
  send(frame: Up): void {
    if (this.#poller === undefined) this.#socket?.send(JSON.stringify(frame));
    else this.#poller.send(frame);
  }

  close(): void {
    this.#listening.abort();
    clearInterval(this.#ticker);
    this.#settleOn(undefined);
  }

  readonly #tick = (): void => {
    if (this.#poller !== undefined) return;
    if (this.#cutTimer !== undefined) {
      if (this.#attemptCount === 0) this.#connect();
      void this.#probe();
    } else if (!document.hidden) {
      this.#expectFrame();
      this.send({ type: 'ping' });
    }
  };

  #expectFrame(): void {
    this.#cutTimer ??= setTimeout(this.#options.onCut, CUT_AFTER_MS);
  }

  async #probe(): Promise<void> {
    const startMs = performance.now();
    if (!(await this.#options.probe(PROBE_TIMEOUT_MS)) || this.#attemptCount === 0) return;
    if (this.#poller !== undefined) return;
    const timeoutMs =
      this.#attemptCount * TICK_MS + ATTEMPT_ROUND_TRIPS * (performance.now() - startMs);
    if (this.#attempt !== undefined && performance.now() - this.#attempt.startMs <= timeoutMs)
      return;
    if (this.#attemptCount >= ATTEMPTS_BEFORE_POLLING) this.#startPolling();
    this.#connect();
  }

  #startPolling(): void {
    // The silent socket goes: if it spoke again, it would lack what was sent over HTTP meanwhile.
    this.#settleOn(undefined);
    let pauseMs = RETRY_MS_MIN;
    let retryAtMs = performance.now() + pauseMs;
    const onFrame = (frame: ClassFrame): void => {
      if (frame.type === 'pong' && performance.now() >= retryAtMs) {
        pauseMs = Math.min(2 * pauseMs, RETRY_MS_MAX);
        retryAtMs = performance.now() + pauseMs;
        this.#connect();
      }
      this.#options.onFrame(frame);
    };
    this.#poller = new ClassPoller({ ...this.#options, onFrame });
    this.#options.onPollingChange(true);
  }

  #connect(): void {
    this.#attempt?.socket.close();
    this.#attemptCount += 1;
    const socket = openSocket();
    if (socket === undefined) return;
    this.#attempt = { socket, startMs: performance.now() };
    socket.addEventListener('message', ({ data }: MessageEvent<string>) => {
      this.#settleOn(socket);
      this.#options.onFrame(JSON.parse(data));
    });
    socket.addEventListener('close', () => {
      if (socket === this.#attempt?.socket) this.#attempt = undefined;
      if (socket !== this.#socket) return;
      this.#socket = undefined;
      this.#expectFrame();
    });
  }

  /** Ends the silence, and closes every socket but `kept`. */
  #settleOn(kept: WebSocket | undefined): void {
    const others = [this.#socket, this.#attempt?.socket].filter((socket) => socket !== kept);
    clearTimeout(this.#cutTimer);
    this.#cutTimer = undefined;
    this.#socket = kept;
    this.#attempt = undefined;
    this.#attemptCount = 0;
    if (this.#poller !== undefined) this.#options.onPollingChange(false);
    this.#poller?.close();
    this.#poller = undefined;
    for (const socket of others) socket?.close();
  }
}
