/**
 * A simulated phone in a class: signs in, follows, and connects again after a cut.
 */
import { EventEmitter, once } from 'node:events';
import { setTimeout as pause } from 'node:timers/promises';
import { WebSocket } from 'undici';

const RETRY_MS = 250;
const STEP_WAIT_MS_MAX = 20_000;

export type Headers = Readonly<Record<string, string>>;

/** Throws unless the server accepts the request. */
export async function call(url: string, headers: Headers, route: string, body: object) {
  const [method = '', path] = route.split(' ');
  const response = await fetch(`${url}/api/v1${path}`, {
    method,
    headers: { ...headers, 'content-type': 'application/json' },
    body: JSON.stringify(body),
  });
  const text = await response.text();
  if (!response.ok) throw new Error(`${route}: ${text}`);
  const fields: { id?: string; code?: string } = JSON.parse(text);
  return { ...fields, cookie: response.headers.get('set-cookie')?.split(';')[0] ?? '' };
}

export class Follower {
  readonly headers: Headers;
  readonly #url: string;
  readonly #changes = new EventEmitter();
  #socket: WebSocket;
  #lead = { number: 0, step: 0, arrivedAtMs: 0 };
  #isLeaving = false;

  constructor(url: string, headers: Headers) {
    this.#url = url;
    this.headers = headers;
    this.#socket = this.#connect();
  }

  send(frame: object): void {
    if (this.#socket.readyState === WebSocket.OPEN) this.#socket.send(JSON.stringify(frame));
  }

  /** Resolves to the time at which the step arrived. */
  async whenAt(step: number): Promise<number> {
    const signal = AbortSignal.timeout(STEP_WAIT_MS_MAX);
    while (this.#lead.step !== step) await once(this.#changes, 'lead', { signal });
    return this.#lead.arrivedAtMs;
  }

  leave(): void {
    this.#isLeaving = true;
    this.#socket.close();
  }

  #connect(): WebSocket {
    const socket = new WebSocket(`${this.#url}/api/v1/events`, { headers: this.headers });
    socket.addEventListener('open', () => this.send({ type: 'follow', since: this.#lead.number }));
    socket.addEventListener('message', ({ data }) => {
      const frame: { type: string; number: number; at: { lesson: { step: number } } } = JSON.parse(
        String(data),
      );
      if (frame.type !== 'lead' || frame.number <= this.#lead.number) return;
      this.#lead = {
        number: frame.number,
        step: frame.at.lesson.step,
        arrivedAtMs: performance.now(),
      };
      this.#changes.emit('lead');
    });
    socket.addEventListener('close', () => void this.#reconnect(), { once: true });
    return socket;
  }

  async #reconnect(): Promise<void> {
    await pause(RETRY_MS * (1 + Math.random()));
    if (!this.#isLeaving) this.#socket = this.#connect();
  }
}
