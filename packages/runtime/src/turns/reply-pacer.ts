/**
 * Flow control for large replies. They are spread over event-loop turns, because encoding them blocks the
 * thread. They are also held back while their recipient has not read earlier replies, because every small
 * message to that recipient would queue behind them.
 */
import type { Key } from '@stormglass/core';
import { BYTES_PER_TURN_MAX, PACED_BYTES_MIN } from '../limits.ts';
import type { Address, Transport } from '../ports/transport.ts';
import type { Pieces } from './pieces.ts';

/** Enough unread bytes to keep the recipient busy until the next turn. */
const BACKLOG_BYTES_MAX = 2 * BYTES_PER_TURN_MAX;

interface Reply {
  readonly bytes: number;
  readonly send: () => void;
}

export class ReplyPacer {
  readonly #pieces: Pieces;
  readonly #transport: Transport;
  /** Recipient → request and key → reply. The recipient that was served longest ago comes first. */
  readonly #waiting = new Map<Address, Map<string, Reply>>();
  #bytesOfTurn = 0;
  #isNextTurnSet = false;

  constructor(pieces: Pieces, transport: Transport) {
    this.#pieces = pieces;
    this.#transport = transport;
  }

  /** Runs `send` now or later. A retry for a key whose reply is still queued does not get a second reply. */
  reply(
    { from, request, key }: { readonly from: Address; readonly request: number; readonly key: Key },
    bytes: number,
    send: () => void,
  ): void {
    if (bytes < PACED_BYTES_MIN) {
      send();
      return;
    }
    const replies = this.#waiting.get(from) ?? new Map<string, Reply>();
    this.#waiting.set(from, replies.set(`${request} ${key}`, { bytes, send }));
    this.#sendWaiting();
  }

  #sendWaiting(): void {
    if (this.#waiting.size > 0 && !this.#isNextTurnSet) {
      this.#isNextTurnSet = true;
      if ([...this.#waiting.keys()].every((to) => this.#isBehind(to)))
        this.#pieces.afterPause(this.#onNextTurn);
      else this.#pieces.later(this.#onNextTurn);
    }
    // A recipient that is added again is visited again, which makes this a round robin.
    for (const [to, replies] of this.#waiting) {
      if (this.#bytesOfTurn >= BYTES_PER_TURN_MAX) return;
      const [next] = replies;
      if (next === undefined || this.#isBehind(to)) continue;
      const [id, { bytes, send }] = next;
      replies.delete(id);
      this.#waiting.delete(to);
      if (replies.size > 0) this.#waiting.set(to, replies);
      this.#bytesOfTurn += bytes;
      send();
    }
  }

  #isBehind(recipient: Address): boolean {
    return (this.#transport.backlogBytes?.(recipient) ?? 0) >= BACKLOG_BYTES_MAX;
  }

  readonly #onNextTurn = (): void => {
    this.#isNextTurnSet = false;
    this.#bytesOfTurn = 0;
    this.#sendWaiting();
  };
}
