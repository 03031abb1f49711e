/**
 * Ties each write that a gateway has sent to the client's request for it, and so to that request's own answer.
 */
import type { Status } from '@stormglass/checker';
import { EXPIRY_WRITER, type Key, type RegisterWrite } from '@stormglass/core';
import type { PutEntry, SimHistory } from '../history/history.ts';

interface WriteRequest {
  readonly request: number;
  answer?: PutEntry;
}

/** Unlike a dot, it also tells the LWW writes of a key apart. */
export const idOfWrite = (key: Key, { writer, counter, timestamp }: RegisterWrite): string =>
  `${key} ${writer} ${counter ?? `at ${timestamp}`}`;

/** Only a 503 leaves the outcome open. Every other failure promises that the write has no effect. */
function statusOfAnswer({ answer }: WriteRequest): Status {
  if (answer === undefined || answer.failure === 'unavailable') return 'unknown';
  return answer.failure === undefined ? 'ok' : 'failed';
}

export class ClientWrites {
  /** A write's id → the requests that it may be for. They are several only if their values are equal. */
  readonly #requests = new Map<string, readonly WriteRequest[]>();

  constructor(history: SimHistory) {
    const byNumber = new Map<number, WriteRequest>();
    const byValue = new Map<string, readonly WriteRequest[]>();
    /** By lock holder: the id of the write that its latest try has made. */
    const tries = new Map<string, string>();
    const locks = new Set<string>();
    for (const entry of history) {
      if (entry.kind === 'asked' && entry.write !== undefined) {
        const request = { request: entry.request };
        const value = JSON.stringify([entry.write.key, entry.write.value]);
        byNumber.set(entry.request, request);
        byValue.set(value, [...(byValue.get(value) ?? []), request]);
      } else if (entry.kind === 'put') {
        const request = byNumber.get(entry.request);
        if (request !== undefined) request.answer = entry;
      } else if (entry.kind === 'sent' && entry.capsule.kind === 'register') {
        const { key, holder, capsule } = entry;
        // A try also carries the gateway's earlier writes that are still unanswered. Its own is the newest.
        const own = capsule.writes
          .filter((write) => !this.#requests.has(idOfWrite(key, write)))
          .toSorted((a, b) => (a.counter ?? 0) - (b.counter ?? 0))
          .at(-1);
        if (holder !== undefined && own !== undefined) tries.set(holder, idOfWrite(key, own));
        for (const write of capsule.writes)
          this.#tie(key, write, byValue.get(JSON.stringify([key, write.value])) ?? []);
      } else if (
        entry.kind === 'queued-for-locks' &&
        !locks.has(`${entry.holder} ${entry.request}`)
      ) {
        locks.add(`${entry.holder} ${entry.request}`);
        // Storage has refused the try. The answer is about the write that the gateway makes under the lock.
        const refused = tries.get(entry.holder);
        if (refused !== undefined) this.#requests.set(refused, []);
      }
    }
  }

  /**
   * `unknown` also for the tombstone of an expiry, which nobody has asked for, and for a refused try, of which
   * storage may still take a late copy.
   */
  statusOf(key: Key, write: RegisterWrite): Status {
    const [first = 'unknown', ...others] = this.#of(key, write).map(statusOfAnswer);
    return others.every((status) => status === first) ? first : 'unknown';
  }

  /** The numbers of the requests that the write may be for. */
  requestsOf(key: Key, write: RegisterWrite): readonly number[] {
    return this.#of(key, write).map(({ request }) => request);
  }

  #of(key: Key, write: RegisterWrite): readonly WriteRequest[] {
    return this.#requests.get(idOfWrite(key, write)) ?? [];
  }

  #tie(key: Key, write: RegisterWrite, asked: readonly WriteRequest[]): void {
    const id = idOfWrite(key, write);
    if (write.writer === EXPIRY_WRITER || this.#requests.has(id)) return;
    const open = asked.filter(({ answer }) => answer === undefined);
    // A gateway that answers first and sends afterwards is held to that answer too.
    this.#requests.set(id, open.length > 0 ? open : asked.slice(-1));
  }
}
