/**
 * The ciphers of `node:crypto`. The host keeps no state, so it runs a cipher from its beginning for each part.
 */
import { StringDecoder } from 'string_decoder/';
import { bytesOf, type Data } from '../host.ts';
import { compute, type KeyLike, plain, secretOf } from './keys.ts';

type Step = [method: string, ...values: unknown[]];

/** @public The declared type of `node:crypto` names it. */
export class Cipher {
  readonly #isDecipher: boolean;
  readonly #settings: readonly unknown[];
  readonly #steps: Step[] = [];
  #decoder: StringDecoder | undefined;

  constructor(isDecipher: boolean, settings: readonly unknown[]) {
    this.#isDecipher = isDecipher;
    this.#settings = settings;
    compute('cipher', isDecipher, settings, []);
  }

  setAAD(data: Data, options?: { encoding?: BufferEncoding }): this {
    this.#run('setAAD', bytesOf(data, options?.encoding), plain(options));
    return this;
  }

  setAuthTag(tag: Data, encoding?: BufferEncoding): this {
    this.#run('setAuthTag', bytesOf(tag, encoding));
    return this;
  }

  setAutoPadding(isPadded: unknown = true): this {
    this.#run('setAutoPadding', Boolean(isPadded));
    return this;
  }

  update(data: Data, from?: BufferEncoding, to?: BufferEncoding | 'buffer'): Buffer | string {
    const bytes = this.#run('update', bytesOf(data, from));
    const [before, last] = [this.#steps.at(-2), this.#steps.at(-1)];
    if (
      before?.[0] === 'update' &&
      before[1] instanceof Uint8Array &&
      last?.[1] instanceof Uint8Array
    ) {
      before[1] = bytesOf(Buffer.concat([before[1], last[1]]));
      this.#steps.pop();
    }
    return this.#decoderFor(to)?.write(bytes) ?? bytes;
  }

  final(to?: BufferEncoding | 'buffer'): Buffer | string {
    const bytes = this.#run('final');
    return this.#decoderFor(to)?.end(bytes) ?? bytes;
  }

  getAuthTag(): Buffer {
    const tag = this.#run('getAuthTag');
    this.#steps.pop();
    return tag;
  }

  /** One decoder for all parts, since a character or a group of base64 may span two. */
  #decoderFor(encoding: BufferEncoding | 'buffer' | undefined): StringDecoder | undefined {
    if (!encoding || encoding === 'buffer') return undefined;
    return (this.#decoder ??= new StringDecoder(encoding));
  }

  #run(...step: Step): Buffer {
    const steps = [...this.#steps, step];
    const bytes = compute<Uint8Array | undefined>(
      'cipher',
      this.#isDecipher,
      this.#settings,
      steps,
    );
    this.#steps.push(step);
    return Buffer.from(bytes ?? new Uint8Array());
  }
}

const creating =
  (isDecipher: boolean) =>
  (name: string, key: KeyLike, iv: Data | null, options?: { authTagLength?: number }): Cipher =>
    new Cipher(isDecipher, [
      name,
      secretOf(key),
      iv === null ? null : bytesOf(iv),
      { authTagLength: options?.authTagLength },
    ]);

export const createCipheriv = creating(false);
export const createDecipheriv = creating(true);
