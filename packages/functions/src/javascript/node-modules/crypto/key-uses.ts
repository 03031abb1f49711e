/**
 * The uses of key pairs in `node:crypto`: signatures, RSA encryption and agreeing on a secret.
 */
import { bytesOf, type Data, encoded } from '../host.ts';
import { compute, type KeyInput, type KeyObject, keyOf, useOf } from './keys.ts';

type Digest = string | null | undefined;

export const sign = (digest: Digest, data: Data, key: KeyInput): Buffer =>
  Buffer.from(compute<Uint8Array>('sign', digest, bytesOf(data), useOf('private', key)));

export const verify = (digest: Digest, data: Data, key: KeyInput, signature: Data): boolean =>
  compute('verify', digest, [bytesOf(data), bytesOf(signature)], useOf('public', key));

/** Stands for `Sign` and `Verify`. */
export class Signing {
  readonly #digest: string;
  readonly #parts: Uint8Array[] = [];

  constructor(digest: string) {
    this.#digest = digest;
  }

  update(data: Data, encoding?: BufferEncoding): this {
    this.#parts.push(bytesOf(data, encoding));
    return this;
  }

  write(data: Data, encoding?: BufferEncoding): boolean {
    this.update(data, encoding);
    return true;
  }

  end(data?: Data, encoding?: BufferEncoding): this {
    return data === undefined ? this : this.update(data, encoding);
  }

  sign(key: KeyInput, encoding?: BufferEncoding): Buffer | string {
    return encoded(sign(this.#digest, Buffer.concat(this.#parts), key), encoding);
  }

  verify(key: KeyInput, signature: Data, encoding?: BufferEncoding): boolean {
    return verify(this.#digest, Buffer.concat(this.#parts), key, bytesOf(signature, encoding));
  }
}

export const rsa =
  (method: string) =>
  (key: KeyInput, data: Data): Buffer => {
    const use = useOf(method.startsWith('public') ? 'public' : 'private', key);
    return Buffer.from(compute<Uint8Array>('rsa', method, use, bytesOf(data)));
  };

export const diffieHellman = (keys: { privateKey: KeyObject; publicKey: KeyObject }): Buffer =>
  Buffer.from(compute<Uint8Array>('diffieHellman', keyOf(keys.privateKey), keyOf(keys.publicKey)));

type PointFormat = 'compressed' | 'uncompressed';
type Exchange = Readonly<Record<PointFormat | 'privateKey' | 'secret', Uint8Array>>;

export class ECDH {
  readonly #curve: string;
  #keys: Exchange | undefined;

  constructor(curve: string) {
    this.#curve = curve;
  }

  generateKeys(encoding?: BufferEncoding, format?: PointFormat): Buffer | string {
    this.#keys = compute('ecdh', this.#curve);
    return this.getPublicKey(encoding, format);
  }

  setPrivateKey(key: Data, encoding?: BufferEncoding): void {
    this.#keys = compute('ecdh', this.#curve, bytesOf(key, encoding));
  }

  getPrivateKey(encoding?: BufferEncoding): Buffer | string {
    return encoded(this.#own().privateKey, encoding);
  }

  getPublicKey(encoding?: BufferEncoding, format: PointFormat = 'uncompressed'): Buffer | string {
    return encoded(this.#own()[format], encoding);
  }

  computeSecret(other: Data, from?: BufferEncoding, to?: BufferEncoding): Buffer | string {
    const { privateKey } = this.#own();
    return encoded(
      compute<Exchange>('ecdh', this.#curve, privateKey, bytesOf(other, from)).secret,
      to,
    );
  }

  #own(): Exchange {
    if (this.#keys === undefined) throw new Error('Call generateKeys or setPrivateKey first.');
    return this.#keys;
  }
}
