/**
 * Carries the messages between the calls of one replay. A trace has no messages, so they are sent again.
 */
import type { ReplayAnswer } from '@stormglass/runtime';

export class Mail {
  readonly #sleep: (delayMs: number) => Promise<void>;
  /** By the recipient's address. */
  readonly #unread = new Map<string, ReplayAnswer[]>();
  readonly #readers = new Map<string, Set<(answer: ReplayAnswer) => void>>();

  constructor(sleep: (delayMs: number) => Promise<void>) {
    this.#sleep = sleep;
  }

  deliver(to: string, message: ReplayAnswer): void {
    const [reader] = this.#readers.get(to) ?? [];
    if (reader === undefined) this.#unread.set(to, [...(this.#unread.get(to) ?? []), message]);
    else reader(message);
  }

  async receive(address: string, timeoutMs: number | undefined): Promise<ReplayAnswer> {
    const unread = this.#unread.get(address)?.shift();
    if (unread !== undefined) return unread;
    const readers = this.#readers.get(address) ?? new Set();
    const { promise, resolve } = Promise.withResolvers<ReplayAnswer>();
    const reader = (answer: ReplayAnswer): void => {
      readers.delete(reader);
      resolve(answer);
    };
    this.#readers.set(address, readers.add(reader));
    if (timeoutMs !== undefined) void this.#sleep(timeoutMs).then(() => reader({ status: 'none' }));
    return promise;
  }
}
