/**
 * The secrets of a space over the hops of one request: which may go to a host, and which a response hides.
 */
import { timingSafeEqual } from 'node:crypto';
import { replacePlaceholders } from '@stormglass/core';
import { FetchError } from './fetch-error.ts';
import { entryOf, isListed, type Target } from './host-pattern.ts';
import { type HiddenValue, redact, ValueFinder } from './redaction.ts';
import { type OpenSecret, secretNotFound } from './secrets.ts';
import { type Parts, substitute } from './substitution.ts';

/** A shorter value would be found by chance, so it is hidden only in the responses of its own hosts. */
const DISTINCT_LENGTH_MIN = 8;

const finders = new WeakMap<OpenSecret, ValueFinder>();

export class RequestSecrets {
  readonly #secrets: readonly OpenSecret[];
  readonly #placeholderOf: (name: string) => string;
  readonly #lengthMax: number;
  readonly #placeholders = new Map<string, string>();
  readonly #hidden = new Map<string, HiddenValue>();

  /** @param lengthMax of a response */
  constructor(
    secrets: readonly OpenSecret[],
    placeholderOf: (name: string) => string,
    lengthMax: number,
  ) {
    this.#secrets = secrets;
    this.#placeholderOf = placeholderOf;
    this.#lengthMax = lengthMax;
  }

  /** The parts as they go to the target. Throws a {@link FetchError} if they name a secret that may not. */
  reveal(parts: Parts, target: Target): Parts {
    for (const secret of this.#secrets) {
      const { name, hosts, value } = secret;
      if (!value.ok || this.#hidden.has(name)) continue;
      if (value.value.trim().length < DISTINCT_LENGTH_MIN && !isListed(hosts, target)) continue;
      const finder = finders.get(secret) ?? new ValueFinder(value.value);
      finders.set(secret, finder);
      const placeholder = (): string => this.#placeholder(name);
      this.#hidden.set(name, { finder, placeholder });
    }
    return substitute(parts, (text, name) =>
      this.#isSigned(text, name) ? this.#valueFor(name, target) : undefined,
    );
  }

  hasPlaceholder(text: string): boolean {
    return (
      replacePlaceholders(text, (one, name) => (this.#isSigned(one, name) ? '' : one)) !== text
    );
  }

  /** @param text has one character for each byte */
  hide(text: string, { ignoresCase = false } = {}): string {
    return redact(text, this.#hidden.values(), { lengthMax: this.#lengthMax, ignoresCase });
  }

  hideInBody(body: Buffer): Buffer {
    if (this.#hidden.size === 0) return body;
    const text = body.toString('latin1');
    const hidden = this.hide(text);
    return hidden === text ? body : Buffer.from(hidden, 'latin1');
  }

  #placeholder(name: string): string {
    const placeholder = this.#placeholders.get(name) ?? this.#placeholderOf(name);
    this.#placeholders.set(name, placeholder);
    return placeholder;
  }

  #isSigned(text: string, name: string): boolean {
    const [given, expected] = [Buffer.from(text), Buffer.from(this.#placeholder(name))];
    return given.length === expected.length && timingSafeEqual(given, expected);
  }

  #valueFor(name: string, target: Target): string {
    const secret = this.#secrets.find((one) => one.name === name);
    if (secret === undefined) throw new FetchError('secret-not-found', secretNotFound(name).detail);
    if (!isListed(secret.hosts, target)) {
      const message = `The secret ${name} may not be sent to ${entryOf(target)}. Add that to the secret's hosts.`;
      throw new FetchError('secret-not-allowed', message);
    }
    if (secret.value.ok) return secret.value.value;
    throw new FetchError(
      'fetch-failed',
      `The secret ${name} cannot be used. ${secret.value.failure.detail}`,
    );
  }
}
