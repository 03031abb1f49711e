/**
 * The response of one watch: an event for each state of its keys, and a comment while they are quiet.
 */
import type { ServerResponse } from 'node:http';
import type { KeyState, Timers } from '@stormglass/runtime';
import { COMMENT, COMMENT_MS, eventText } from './server-sent-events.ts';

/** The caller then reconnects, and the function checks its access again. */
const LIFETIME_MS = 15 * 60_000;

/** All connections write the same bytes for a state. */
const events = new WeakMap<KeyState, Buffer>();

function eventOf(state: KeyState): Buffer {
  const known = events.get(state);
  if (known !== undefined) return known;
  const value = state.value === undefined ? '' : `,"value":${state.value}`;
  const event = Buffer.from(eventText(`{"key":${JSON.stringify(state.key)}${value}}`, 'change'));
  events.set(state, event);
  return event;
}

export class WatchConnection {
  readonly #response: ServerResponse;
  readonly #timers: Pick<Timers, 'after'>;
  readonly #onEnd: () => void;
  /** While the caller reads too slowly: the newest state of each key, the longest waiting first. */
  #unsent: Map<string, KeyState> | undefined;
  #ageMs = 0;
  #cancelComment: (() => void) | undefined;

  /** @param onEnd runs once, and no state may follow it */
  constructor(response: ServerResponse, timers: Pick<Timers, 'after'>, onEnd: () => void) {
    this.#response = response;
    this.#timers = timers;
    this.#onEnd = onEnd;
    response.once('close', () => this.end());
    this.#comment();
  }

  onState(state: KeyState): void {
    if (this.#unsent === undefined) this.#write(eventOf(state));
    else this.#unsent.set(state.key, state);
  }

  onFailure(): void {
    this.end();
  }

  end(): void {
    if (this.#cancelComment === undefined) return;
    this.#cancelComment();
    this.#cancelComment = undefined;
    // A caller who does not read would keep the connection for ever.
    if (this.#unsent === undefined) this.#response.end();
    else this.#response.destroy();
    this.#onEnd();
  }

  #comment(): void {
    if (this.#unsent === undefined) this.#write(COMMENT);
    this.#cancelComment = this.#timers.after(COMMENT_MS, () => {
      this.#ageMs += COMMENT_MS;
      if (this.#ageMs < LIFETIME_MS) this.#comment();
      else this.end();
    });
  }

  #write(bytes: Buffer): void {
    if (this.#response.write(bytes)) return;
    const unsent = new Map<string, KeyState>();
    this.#unsent = unsent;
    this.#response.once('drain', () => {
      this.#unsent = undefined;
      if (this.#cancelComment !== undefined)
        for (const state of unsent.values()) this.onState(state);
    });
  }
}
