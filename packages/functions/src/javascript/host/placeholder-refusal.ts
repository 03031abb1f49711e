/**
 * Keeps cryptography from taking a secret's placeholder for its value. A worker does not have the value, so
 * the only true answer is an error.
 */
import { secretNamedIn } from '@stormglass/core';

const PREFIX = 'secret-';
/** No key in base64 is longer, since no secret is. */
const DECODED_BYTES_MAX = 8_192;

function secretIn(material: Uint8Array | string): string | undefined {
  if (typeof material === 'string') return secretNamedIn(material);
  const bytes = Buffer.from(material.buffer, material.byteOffset, material.byteLength);
  if (bytes.includes(PREFIX)) return secretNamedIn(bytes.toString('latin1'));
  // `Buffer.from(placeholder, 'base64')` succeeds, as a placeholder has only the signs of base64url.
  return bytes.length > DECODED_BYTES_MAX ? undefined : secretNamedIn(bytes.toString('base64url'));
}

/**
 * The message of the error to throw if a key, a password or the data of a hash, a signature or a cipher has a
 * placeholder in it. Otherwise `undefined`.
 */
export function placeholderRefusal(material: Uint8Array | string): string | undefined {
  const name = secretIn(material);
  if (name === undefined) return undefined;
  return (
    `The function has only the placeholder of the secret ${name}, so this result would be wrong. ` +
    `Use cloud.hmac('${name}', data), or let functions read the value: stormglass secret set ${name} --readable.`
  );
}

/** Throws if a string or bytes, at any depth of the arguments, have a placeholder. */
export function refusePlaceholders(values: readonly unknown[]): void {
  // A set, because the arguments may have cycles.
  const reached = new Set(values);
  for (const value of reached) {
    if (typeof value === 'string' || value instanceof Uint8Array) {
      const message = placeholderRefusal(value);
      if (message !== undefined)
        throw Object.assign(new TypeError(message), { code: 'secret-not-readable' });
    } else if (typeof value === 'object' && value !== null && !ArrayBuffer.isView(value)) {
      for (const member of Object.values(value)) reached.add(member);
    }
  }
}
