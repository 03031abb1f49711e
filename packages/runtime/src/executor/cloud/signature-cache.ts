/**
 * Remembers the results of `cloud.hmac` in a worker, which saves the trip to the server when each request of
 * a user checks the same cookie (docs/internals/runs.md#remembered-signatures).
 *
 * The worker never gets the secret. The server labels each state of a space's secrets with a random stamp,
 * and sends the current stamp with each run and with each signature. A signature is stored under the stamp
 * that it was made with, and is found only by runs that began under the same stamp. So a run that begins
 * after a rotation or a deletion finds no old signature, and no space finds another's.
 */
import { copyOfText } from '@stormglass/core';
import type { Cancel, Timers } from '../../ports/timers.ts';
import type { HmacRequest } from '../../protocol/values/outbound.ts';

export const SIGNATURES_MAX = 10_000;
/** Longer data, such as the body of a webhook, is seldom signed twice. */
const REQUEST_LENGTH_MAX = 256;
/** The signed data may be confidential, so the cache is emptied this long after its first entry. */
export const SIGNATURES_TTL_MS = 60_000;

export class SignatureCache {
  readonly #timers: Timers;
  /** For each stamp, the signatures by request, oldest first. */
  readonly #byStamp = new Map<string, Map<string, string>>();
  #size = 0;
  #cancelExpiry: Cancel | undefined;

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  get(stamp: string, request: HmacRequest): string | undefined {
    const signatures = this.#byStamp.get(stamp);
    return signatures && isShort(request) ? signatures.get(nameOf(request)) : undefined;
  }

  set(stamp: string, request: HmacRequest, signature: string): void {
    if (!isShort(request)) return;
    const signatures = this.#byStamp.get(stamp) ?? new Map<string, string>();
    // A slice of a frame would keep the whole frame in memory.
    if (signatures.size === 0) this.#byStamp.set(copyOfText(stamp), signatures);
    const sizeBefore = signatures.size;
    signatures.set(nameOf(request), copyOfText(signature));
    this.#size += signatures.size - sizeBefore;
    if (this.#size > SIGNATURES_MAX) this.#evict();
    this.#cancelExpiry ??= this.#timers.after(SIGNATURES_TTL_MS, () => this.clear());
  }

  clear(): void {
    this.#cancelExpiry?.();
    this.#cancelExpiry = undefined;
    this.#byStamp.clear();
    this.#size = 0;
  }

  /** Evicts from the stamp with the most entries, so that a busy space cannot push out the others. */
  #evict(): void {
    const [stamp, signatures] = this.#byStamp
      .entries()
      .reduce((largest, entry) => (entry[1].size > largest[1].size ? entry : largest));
    const [oldest = ''] = signatures.keys();
    signatures.delete(oldest);
    this.#size -= 1;
    if (signatures.size === 0) this.#byStamp.delete(stamp);
  }
}

const isShort = ({ secret, text, options = '' }: HmacRequest): boolean =>
  secret.length + text.length + options.length <= REQUEST_LENGTH_MAX;

const nameOf = ({ secret, text, isBase64Encoded = false, options }: HmacRequest): string =>
  JSON.stringify([secret, text, isBase64Encoded, options]);
