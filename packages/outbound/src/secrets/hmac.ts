/**
 * `cloud.hmac`: signs a function's data with the value of a secret.
 */
import { createHmac } from 'node:crypto';
import { hmacData, hmacSettings } from '@stormglass/core';
import type { HmacRequest } from '@stormglass/runtime';
import { FetchError } from '../base/fetch-error.ts';

const failed = (message: string): FetchError => new FetchError('fetch-failed', message);

/**
 * Throws a {@link FetchError} that says what is wrong.
 * @param valueOf the value of a secret; throws if there is none
 * @param placeholderOf finds the secrets in the data, which stands for a string with their values
 */
export function hmacOf(
  { secret, text, isBase64Encoded = false, options }: HmacRequest,
  valueOf: (name: string) => string,
  placeholderOf: (name: string) => string,
): string {
  const settings = hmacSettings(secret, valueOf(secret), options);
  if (typeof settings === 'string') throw failed(settings);
  const { algorithm, key, keyEncoding, encoding } = settings;
  const given = isBase64Encoded ? Buffer.from(text, 'base64').toString('latin1') : text;
  const filled = hmacData(given, (placeholder, name) =>
    placeholder === placeholderOf(name) ? valueOf(name) : undefined,
  );
  if (typeof filled === 'string') throw failed(filled);
  return createHmac(algorithm, Buffer.from(key, keyEncoding))
    .update(filled.data, isBase64Encoded ? 'latin1' : 'utf8')
    .digest(encoding);
}
