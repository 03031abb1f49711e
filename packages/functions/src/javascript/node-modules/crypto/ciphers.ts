/**
 * The ciphers of `node:crypto`. The host may forget a running cipher, and then runs it from its beginning.
 */
import { StringDecoder } from 'string_decoder/';
import { bytesOf, type Data } from '../host.ts';
import { compute, type KeyLike, plain, secretOf } from './keys.ts';

type Step = [method: string, ...values: unknown[]];

const isBytes = (value: unknown): value is Uint8Array => value instanceof Uint8Array;

/** @public The declared type of `node:crypto` names it. */
export class Cipher {
  readonly #isDecipher: boolean;
  readonly #settings: readonly unknown[];
  readonly #steps: Step[] = [];
  /** Names the cipher in the host. A host that keeps no ciphers gives none. */
  #token: string | undefined;
  #decoder: StringDecoder | undefined;

  constructor(isDecipher: boolean, settings: readonly unknown[]) {
    this.#isDecipher = isDecipher;
    this.#settings = settings;
    this.#token = this.#replay([], true);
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

  /** Runs the steps so far and these further ones. The host takes few steps, so updates are joined. */
  // oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- `keeps` decides the type
  #replay<Result>(further: readonly Step[], keeps: boolean): Result {
    const steps = this.#steps.map(([method, ...values]): Step =>
      method === 'update'
        ? [method, bytesOf(Buffer.concat(values.filter(isBytes)))]
        : [method, ...values],
    );
    return compute('cipher', this.#isDecipher, this.#settings, [...steps, ...further], keeps);
  }

  #resultOf(step: Step): Uint8Array | undefined {
    if (this.#token === undefined) return this.#replay([step], false);
    const result = compute<Uint8Array | false | undefined>('continueCipher', this.#token, ...step);
    if (result !== false) return result;
    this.#token = this.#replay([], true);
    return this.#resultOf(step);
  }

  #run(...step: Step): Buffer {
    const bytes = this.#resultOf(step);
    const last = this.#steps.at(-1);
    if (step[0] === 'update' && last?.[0] === 'update') last.push(step[1]);
    else this.#steps.push(step);
    return Object.setPrototypeOf(bytes ?? new Uint8Array(), Buffer.prototype);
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
