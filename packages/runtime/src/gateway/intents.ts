/**
 * Tracks the unsafe requests that a run has sent, and the safe requests that led up to each. If a fault
 * leaves an unsafe request without an outcome, the responses to those safe requests may be out of date
 * (docs/internals/runs.md#what-leaves-a-run).
 */
import { outerPathsOf, topNodeOf } from '@stormglass/core';
import type { Intent } from '../ports/fetch-service.ts';
import type { InterruptedRequest, UnsafeRequest } from '../protocol/values/outbound.ts';

export interface Sent extends Intent, UnsafeRequest {
  readonly ordinal: number;
}

/** The path of the list item that a call belongs to, or of its node if it is not in a list. */
function itemOf(path: string): string {
  const [node = path, below = path] = outerPathsOf(path).toReversed();
  return below.startsWith(`${node}[`) ? below : node;
}

export class Intents {
  readonly #sent = new Map<number, Sent>();
  readonly #interrupted = new Set<Sent>();
  /** By node and item, the keys of the safe requests that have been answered and are not settled. */
  readonly #open = new Map<string, Map<string, Set<string>>>();
  /**
   * The safe requests that an answered unsafe request depends on. A new attempt must get the same responses
   * to them.
   */
  readonly #settled = new Set<string>();
  readonly #askedAgain = new Set<string>();

  /** Records that a call has received the response to a safe request. */
  noteSafe(path: string, key: string): void {
    if (this.#settled.has(key)) return;
    const items = this.#open.get(topNodeOf(path)) ?? new Map<string, Set<string>>();
    this.#open.set(topNodeOf(path), items);
    items.set(itemOf(path), (items.get(itemOf(path)) ?? new Set<string>()).add(key));
  }

  /**
   * The safe requests that lead up to an unsafe request by the call at `path`, going back to the last unsafe
   * request that was answered.
   * @param before the nodes upstream of the call
   */
  leadingTo(path: string, before: readonly string[]): string[] {
    const own = this.#open.get(topNodeOf(path))?.get(itemOf(path));
    const all = new Set(before.flatMap((node) => [...(this.#open.get(node)?.values() ?? [])]));
    if (own !== undefined) all.add(own);
    for (const keys of all) for (const key of keys) if (this.#settled.has(key)) keys.delete(key);
    return [...all].flatMap((keys) => [...keys]);
  }

  noteSent(sent: Sent): void {
    this.#sent.set(sent.ordinal, sent);
  }

  noteAnswered(ordinal: number): void {
    for (const key of this.#sent.get(ordinal)?.after ?? []) this.#settled.add(key);
  }

  /** Returns the keys of the safe requests that have to be sent again. */
  noteInterrupted(ordinal: number): readonly string[] {
    const sent = this.#sent.get(ordinal);
    if (sent === undefined) return [];
    this.#interrupted.add(sent);
    for (const key of sent.after) this.#askedAgain.add(key);
    return sent.after;
  }

  /** Forgets the open safe requests, since a new attempt makes its own, which may be different. */
  beginAttempt(): void {
    this.#open.clear();
    for (const key of this.#askedAgain) this.#settled.delete(key);
  }

  interruptedOf(path: string): InterruptedRequest[] {
    return [...this.#interrupted]
      .filter(({ node }) => node === path)
      .map(({ ordinal, method, url, idempotencyKey }) => ({
        ordinal,
        method,
        url,
        idempotencyKey,
      }));
  }
}
