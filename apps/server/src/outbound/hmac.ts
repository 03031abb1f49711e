/**
 * `cloud.hmac`: signs a function's data with the value of a secret.
 */
import { createHmac } from 'node:crypto';
import { replacePlaceholders } from '@stormglass/core';
import type { HmacRequest } from '@stormglass/runtime';
import * as z from 'zod';
import { FetchError } from './fetch-error.ts';

const hmacOptions = z.strictObject({
  algorithm: z
    .string()
    .transform((name) => name.toLowerCase().replace('sha-', 'sha'))
    .pipe(z.enum(['md5', 'sha1', 'sha224', 'sha256', 'sha384', 'sha512']))
    .default('sha256'),
  keyEncoding: z.enum(['utf8', 'base64', 'base64url', 'hex']).default('utf8'),
  encoding: z.enum(['hex', 'base64', 'base64url']).default('hex'),
});
type HmacOptions = z.infer<typeof hmacOptions>;

const USAGE =
  'The options are algorithm (md5, sha1, sha224, sha256, sha384, sha512), ' +
  'keyEncoding (utf8, base64, hex) and encoding (hex, base64, base64url).';
/** Standard Webhooks writes this before the base64 of a key. */
const WEBHOOK_PREFIX = /^whsec_/u;
/** No escaping of JSON, URLs or forms changes such a value. */
const ALWAYS_PLAIN = /^[\w.-]+$/u;

const failed = (message: string): FetchError => new FetchError('fetch-failed', message);

function optionsOf(text = '{}'): HmacOptions {
  const parsed = hmacOptions.safeParse(JSON.parse(text));
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  const name = issue?.code === 'unrecognized_keys' ? issue.keys[0] : issue?.path[0];
  const what = name === undefined ? 'its third argument' : `this ${String(name).slice(0, 64)}`;
  throw failed(`cloud.hmac cannot use ${what}. ${USAGE}`);
}

/** Node would pass over the signs that do not fit, and sign with another key. */
function keyOf(name: string, value: string, encoding: HmacOptions['keyEncoding']): Buffer {
  if (encoding === 'utf8') return Buffer.from(value);
  const text = value.replace(WEBHOOK_PREFIX, '').replaceAll(/\s/gu, '');
  const form = encoding === 'hex' ? /^(?:[\da-f]{2})+$/iu : /^[\w+/-]{2,}={0,2}$/u;
  if (form.test(text)) return Buffer.from(text, encoding);
  throw failed(`The value of the secret ${name} is not ${encoding}.`);
}

/**
 * Throws a {@link FetchError} that says what is wrong.
 * @param valueOf the value of a secret; throws if there is none
 * @param placeholderOf finds the secrets in the data, which stands for a text with their values
 */
export function hmacOf(
  { secret, text, isBase64Encoded = false, options }: HmacRequest,
  valueOf: (name: string) => string,
  placeholderOf: (name: string) => string,
): string {
  const { algorithm, keyEncoding, encoding } = optionsOf(options);
  const key = keyOf(secret, valueOf(secret), keyEncoding);
  const given = isBase64Encoded ? Buffer.from(text, 'base64').toString('latin1') : text;
  const data = replacePlaceholders(given, (placeholder, name) => {
    if (placeholder !== placeholderOf(name)) return placeholder;
    const value = valueOf(name).trim();
    if (ALWAYS_PLAIN.test(value)) return value;
    throw failed(
      `The data has the placeholder of the secret ${name}, whose value may have to be escaped there. ` +
        `Let functions read it: stormglass secret set ${name} --readable.`,
    );
  });
  return createHmac(algorithm, key)
    .update(data, isBase64Encoded ? 'latin1' : 'utf8')
    .digest(encoding);
}
