/**
 * `crypto` for simulated calls. The browser's own is not repeatable, and finishes digests at a time of
 * its choosing.
 */
import { sha1 } from '@noble/hashes/legacy.js';
import { sha256, sha384, sha512 } from '@noble/hashes/sha2.js';

const HASHES = new Map<string, (bytes: Uint8Array) => Uint8Array>([
  ['SHA-1', sha1],
  ['SHA-256', sha256],
  ['SHA-384', sha384],
  ['SHA-512', sha512],
]);

function bytesOf(data: unknown): Uint8Array {
  if (ArrayBuffer.isView(data))
    return new Uint8Array(data.buffer, data.byteOffset, data.byteLength);
  if (data instanceof ArrayBuffer) return new Uint8Array(data);
  throw new TypeError('Bytes must be an ArrayBuffer, a typed array or a DataView.');
}

async function digest(algorithm: string | { readonly name: string }, data: unknown) {
  const name = typeof algorithm === 'string' ? algorithm : algorithm.name;
  const hash = HASHES.get(name.toUpperCase());
  if (hash !== undefined) return hash(bytesOf(data)).slice().buffer;
  throw new DOMException(
    `crypto.subtle.digest knows SHA-1, SHA-256, SHA-384 and SHA-512; got ${name}.`,
    'NotSupportedError',
  );
}

export function seededCrypto(
  random: () => number,
  repeatedUuid?: () => string | undefined,
): object {
  const below = (limit: number): number => Math.floor(random() * limit);
  return {
    getRandomValues: (view: unknown) => {
      const bytes = bytesOf(view);
      bytes.set(bytes.map(() => below(256)));
      return view;
    },
    randomUUID: () =>
      repeatedUuid?.() ??
      'xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx'.replaceAll(/[xy]/gu, (digit) =>
        (digit === 'x' ? below(16) : 8 + below(4)).toString(16),
      ),
    subtle: { digest },
  };
}
