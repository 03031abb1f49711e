/** Stands in for the class's WebSocket where none opens: it takes and gives the same frames, over HTTP. */
import type { ClassPoll, ClassPollBody, Down, LeadPlace, Up } from '@stormglass/contract';
import { type call, isTransient } from './api.ts';

/** During a vote the state changes all the time, so this is what limits the load of a full room. */
const INTERVAL_MS_MIN = 1_000;
/** A hidden page does not wait at the server, since a browser opens only six connections to it. */
const HIDDEN_INTERVAL_MS = 5_000;
const TIMEOUT_MS = 4_000;
/** The server holds a request for five seconds at most. */
const WAITING_TIMEOUT_MS = 8_000;

/** The class reads no field of `hello` and `pong`. */
export type ClassFrame = Down | { readonly type: 'hello' } | { readonly type: 'pong' };

export interface ClassPollerOptions {
  readonly call: typeof call;
  readonly onFrame: (frame: ClassFrame) => void;
  readonly onCut: () => void;
  readonly onSignedOut: () => void;
}

export class ClassPoller {
  readonly #options: ClassPollerOptions;
  readonly #page = Math.random().toString(36).slice(2);
  #here: Pick<ClassPollBody, 'status' | 'step'> = { status: 'with' };
  /** Absent while there is no connection. */
  #last: ClassPoll | undefined;
  /** Numbers the requests. Only the answer to the newest one counts. */
  #requestCount = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #unsentPlace: LeadPlace | undefined;
  #isSendingPlace = false;

  constructor(options: ClassPollerOptions) {
    this.#options = options;
    void this.#poll();
  }

  /** Drops the frame if there is no connection. */
  send(frame: Up): void {
    if (this.#last === undefined) return;
    if (frame.type === 'ping') queueMicrotask(() => this.#pong());
    if (frame.type === 'lead') {
      this.#unsentPlace = frame.at;
      void this.#sendPlace();
    }
    if (frame.type !== 'here') return;
    const { status, step } = frame;
    if (status === this.#here.status && step === this.#here.step) return;
    this.#here = { status, step };
    void this.#poll();
  }

  close(): void {
    clearTimeout(this.#timer);
    this.#requestCount += 1;
    this.#last = undefined;
    this.#unsentPlace = undefined;
  }

  async #poll(): Promise<void> {
    clearTimeout(this.#timer);
    const request = (this.#requestCount += 1);
    const after = document.hidden ? undefined : this.#last?.number;
    const nextMs = performance.now() + (document.hidden ? HIDDEN_INTERVAL_MS : INTERVAL_MS_MIN);
    const response = await this.#options.call<ClassPoll>(
      'POST',
      '/class/poll',
      { page: this.#page, ...this.#here, after },
      after === undefined ? TIMEOUT_MS : WAITING_TIMEOUT_MS,
    );
    if (request !== this.#requestCount) return;
    this.#timer = setTimeout(() => void this.#poll(), nextMs - performance.now());
    if (response.ok) return this.#show(response.value);
    this.#last = undefined;
    if (response.problem.status === 401) this.#options.onSignedOut();
    else this.#options.onCut();
  }

  #show(now: ClassPoll): void {
    const { onFrame } = this.#options;
    // Numbers fall only if the server has gone back to a backup, which makes this a new connection.
    const last = now.number < (this.#last?.number ?? 0) ? undefined : this.#last;
    const { me, lead, question, people, rounds } = now;
    this.#last = now;
    if (last === undefined) onFrame({ type: 'hello' });
    if (JSON.stringify(me) !== JSON.stringify(last?.me)) onFrame({ type: 'me', ...me });
    const frames: Extract<Down, { number: number }>[] = [
      { type: 'lead', ...lead },
      { type: 'people', ...people },
    ];
    if (question !== undefined) frames.push({ type: 'question', ...question });
    if (rounds !== undefined) frames.push({ type: 'rounds', ...rounds });
    for (const frame of frames.toSorted((a, b) => a.number - b.number))
      if (frame.number > (last?.number ?? 0)) onFrame(frame);
    this.#pong();
    void this.#sendPlace();
  }

  #pong(): void {
    if (this.#last !== undefined) this.#options.onFrame({ type: 'pong' });
  }

  /** One request at a time, so that the newest place arrives last. */
  async #sendPlace(): Promise<void> {
    const at = this.#unsentPlace;
    if (at === undefined || this.#isSendingPlace) return;
    this.#isSendingPlace = true;
    const response = await this.#options.call('PUT', '/lead', { at }, TIMEOUT_MS);
    this.#isSendingPlace = false;
    if (at !== this.#unsentPlace) return this.#sendPlace();
    if (!response.ok && isTransient(response.problem)) return;
    this.#unsentPlace = undefined;
    if (!response.ok) this.#options.onFrame({ type: 'problem', problem: response.problem });
  }
}
