/**
 * The secrets of a space over the hops of one request: which may go to a host, and which a response hides.
 */
import { isUtf8 } from 'node:buffer';
import { timingSafeEqual } from 'node:crypto';
import { isDistinct, isWordOrNumber, replacePlaceholders } from '@stormglass/core';
import { FetchError } from '../base/fetch-error.ts';
import { entryOf, isListed, type Target, targetOf } from '../base/host-pattern.ts';
import { type HiddenValue, redact, StreamRedactor, ValueFinder } from './redaction.ts';
import { type OpenSecret, valueOfSecret } from './secrets.ts';
import { type Parts, substitute } from './substitution.ts';

/** A value that was sent and comes back is an echo, unless it is shorter than this. */
const ECHO_LENGTH_MIN = 6;
const LEADING_PLACEHOLDER = /^secret-[\w-]+?--[\da-f]{32}/u;
const IN_BYTES = 'in bytes that a placeholder would damage';

const finders = new WeakMap<OpenSecret, ValueFinder>();

const cannotHide = (name: string, why: string): FetchError =>
  new FetchError(
    'fetch-failed',
    `The response contains the value of the secret ${name}, ${why}, so it is neither hidden ` +
      'nor passed on. Store a longer value, or let functions read it: stormglass secret set ' +
      `${name} --readable.`,
  );

export class RequestSecrets {
  readonly #secrets: readonly OpenSecret[];
  readonly #placeholderOf: (name: string) => string;
  readonly #lengthMax: number;
  readonly #placeholders = new Map<string, string>();
  readonly #hidden = new Map<string, HiddenValue>();
  /** The paths of secrets that are URLs, and the base64 that was sent with a value in it. */
  readonly #derived = new Map<string, HiddenValue>();
  readonly #sent = new Set<string>();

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

  /** The URL, with the secret's value if it begins with a placeholder. May throw a {@link FetchError}. */
  revealUrl(text: string): string {
    const [leading = ''] = LEADING_PLACEHOLDER.exec(text) ?? [];
    const start = replacePlaceholders(leading, (placeholder, name) => {
      if (!this.#isSigned(placeholder, name)) return placeholder;
      const value = valueOfSecret(this.#secrets, name).trim();
      const [own, whole] = [URL.parse(value), URL.parse(value + text.slice(leading.length))];
      const target = whole === null ? undefined : targetOf(whole);
      // What follows the placeholder must not turn the value into a part of another host's name.
      if (own === null || target === undefined || whole?.origin !== own.origin)
        throw new FetchError('fetch-failed', `The secret ${name} is not an absolute URL.`);
      this.#valueFor(name, target);
      const path = own.pathname + own.search;
      if (isDistinct(path)) this.#derive(name, path.slice(1), placeholder);
      return value;
    });
    return start + text.slice(leading.length);
  }

  /** The parts as they go to the target. Throws a {@link FetchError} if they name a secret that may not. */
  reveal(parts: Parts, target: Target): Parts {
    for (const secret of this.#secrets) {
      const { name, hosts, value, readable } = secret;
      if (!value.ok || readable === true || this.#hidden.has(name)) continue;
      // From another host, such a value comes only by chance.
      const isWord = !isDistinct(value.value);
      if (isWord && !isListed(hosts, target)) continue;
      const finder = finders.get(secret) ?? new ValueFinder(value.value);
      finders.set(secret, finder);
      const placeholder = (): string => {
        if (!isWord || this.#isEcho(name, value.value)) return this.#placeholder(name);
        throw cannotHide(name, 'which is so simple that it may be other data');
      };
      this.#hidden.set(name, { name, finder, placeholder, isWord });
    }
    return substitute(
      parts,
      (text, name) => (this.#isSigned(text, name) ? this.#valueFor(name, target) : undefined),
      (sent, given) => this.#derive([...this.#sent].join(', '), sent, given),
    );
  }

  hasPlaceholder(text: string): boolean {
    return (
      replacePlaceholders(text, (one, name) => (this.#isSigned(one, name) ? '' : one)) !== text
    );
  }

  /** Whether a response may have anything to hide. */
  get hidesAny(): boolean {
    return this.#hidden.size > 0;
  }

  /** @param text has one character for each byte */
  hide(text: string, { ignoresCase = false } = {}): string {
    return redact(text, this.#all(), { lengthMax: this.#lengthMax, ignoresCase });
  }

  /** Hides only what the next hop puts back as it was. */
  hideInLocation(text: string): string {
    return redact(text, this.#hidden.values(), { lengthMax: this.#lengthMax });
  }

  /** @param isText whether the body's type says so, whatever its character set */
  hideInBody(body: Buffer, isText = true): Buffer {
    const all = this.#all();
    if (all.length === 0) return body;
    const text = body.toString('latin1');
    const hidden = this.hide(text);
    if (hidden === text) return body;
    if (isText || isUtf8(body)) return Buffer.from(hidden, 'latin1');
    const found = all.find((one) => redact(text, [one], { lengthMax: Infinity }) !== text);
    throw cannotHide(found?.name ?? '', IN_BYTES);
  }

  /**
   * The parts of a body, without the values. Some may be empty.
   * @param hasLength the function has been told the body's length, so nothing in it can be replaced
   */
  async *hideInParts(
    parts: AsyncIterable<Buffer>,
    { isText, hasLength }: { readonly isText: boolean; readonly hasLength: boolean },
  ): AsyncGenerator<Buffer> {
    if (this.#all().length === 0) return yield* parts;
    let last: Buffer = Buffer.alloc(0);
    const hidden = this.#all().map((secret) => ({
      ...secret,
      placeholder: (): string => {
        if (hasLength || !(isText || isUtf8(last))) throw cannotHide(secret.name ?? '', IN_BYTES);
        return secret.placeholder();
      },
    }));
    const redactor = new StreamRedactor(hidden, this.#lengthMax);
    for await (last of parts) yield Buffer.from(redactor.push(last.toString('latin1')), 'latin1');
    yield Buffer.from(redactor.end(), 'latin1');
  }

  #all(): readonly HiddenValue[] {
    return [...this.#hidden.values(), ...this.#derived.values()];
  }

  #derive(name: string, text: string, inPlace: string): void {
    if (this.#derived.has(text)) return;
    this.#derived.set(text, { name, finder: new ValueFinder(text), placeholder: () => inPlace });
  }

  #isEcho(name: string, value: string): boolean {
    return this.#sent.has(name) && value.trim().length >= ECHO_LENGTH_MIN && !isWordOrNumber(value);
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
    const secret = this.#secrets.find((candidate) => candidate.name === name);
    if (secret !== undefined && !isListed(secret.hosts, target)) {
      const message =
        `The secret ${name} may not be sent to ${entryOf(target)}. Add that host to the ` +
        "secret's hosts.";
      throw new FetchError('secret-not-allowed', message);
    }
    this.#sent.add(name);
    return valueOfSecret(this.#secrets, name);
  }
}
