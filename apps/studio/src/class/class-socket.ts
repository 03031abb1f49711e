/**
 * A WebSocket that is back within 2 s of the network, also after a cut that closed nothing.
 *
 * Browsers delay new WebSockets by seconds once several have failed. So only the first attempt after a
 * silence is made blindly, and each further one waits until an HTTP request gets through.
 */
import type { Down, Up } from '@stormglass/contract';
import { serverUrl } from '../address/base-path.ts';

const TICK_MS = 600;
export const CUT_AFTER_MS = 2_000;
/** Keeps the probes that hang below the six connections that a browser opens to one server. */
const PROBE_TIMEOUT_MS = 4 * TICK_MS;
/** An attempt may last this many round trips before another one replaces it. */
const ATTEMPT_ROUND_TRIPS = 4;

interface ClassSocketOptions {
  /** Resolves to whether the server answers over HTTP and accepts this browser. */
  readonly probe: (timeoutMs: number) => Promise<boolean>;
  readonly onFrame: (frame: Down) => void;
  readonly onCut: () => void;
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
    this.#socket?.send(JSON.stringify(frame));
  }

  close(): void {
    this.#listening.abort();
    clearInterval(this.#ticker);
    this.#settleOn(undefined);
  }

  readonly #tick = (): void => {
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
    const patienceMs =
      this.#attemptCount * TICK_MS + ATTEMPT_ROUND_TRIPS * (performance.now() - startMs);
    if (this.#attempt === undefined || performance.now() - this.#attempt.startMs > patienceMs)
      this.#connect();
  }

  #connect(): void {
    this.#attempt?.socket.close();
    // oxlint-disable-next-line no-restricted-globals -- the light pages have no Backend
    const socket = new WebSocket(`${serverUrl().replace('http', 'ws')}/api/v1/events`);
    this.#attempt = { socket, startMs: performance.now() };
    this.#attemptCount += 1;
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
    for (const socket of others) socket?.close();
  }
}
