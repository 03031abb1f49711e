/**
 * Parses the options of `cloud.hmac`, and checks that the secret's value is a key in the given encoding.
 */
import { replacePlaceholders } from './placeholder.ts';

const CHOICES = {
  algorithm: ['sha256', 'sha1', 'sha224', 'sha384', 'sha512', 'md5'],
  keyEncoding: ['utf8', 'base64', 'base64url', 'hex'],
  encoding: ['hex', 'base64', 'base64url'],
} as const;
type Choices = typeof CHOICES;

type HmacSettings = { readonly [Name in keyof Choices]: Choices[Name][number] } & {
  /** The key, encoded as `keyEncoding` says. */
  readonly key: string;
};

/** The Standard Webhooks format puts this prefix before a base64 key. */
const WEBHOOK_PREFIX = /^whsec_/u;

/** The first choice is the default. Web Crypto spells `sha256` as `SHA-256`. */
function choose<Choice>(choices: readonly Choice[], given: unknown): Choice | undefined {
  const name = typeof given === 'string' ? given.toLowerCase().replace('-', '') : given;
  return name === undefined ? choices[0] : choices.find((choice) => choice === name);
}

const usageOf = (name: keyof Choices): string =>
  `cloud.hmac: ${name} must be one of ${CHOICES[name].join(', ')}.`;

/**
 * Returns the settings, or an error message.
 * @param optionsText the options as JSON
 */
export function hmacSettings(
  name: string,
  value: string,
  optionsText = '{}',
): HmacSettings | string {
  const options: unknown = JSON.parse(optionsText);
  const given = new Map(Object.entries(options ?? {}));
  if (
    typeof options !== 'object' ||
    given.keys().some((candidate) => !Object.hasOwn(CHOICES, candidate))
  )
    return (
      'cloud.hmac: the options must be an object with algorithm, keyEncoding and encoding, ' +
      'and nothing else.'
    );
  const algorithm = choose(CHOICES.algorithm, given.get('algorithm'));
  const keyEncoding = choose(CHOICES.keyEncoding, given.get('keyEncoding'));
  const encoding = choose(CHOICES.encoding, given.get('encoding'));
  if (algorithm === undefined) return usageOf('algorithm');
  if (keyEncoding === undefined) return usageOf('keyEncoding');
  if (encoding === undefined) return usageOf('encoding');
  if (keyEncoding === 'utf8') return { algorithm, keyEncoding, encoding, key: value };
  // Validate the key, because Node would skip invalid characters and silently sign with a different key.
  const key = value.replace(WEBHOOK_PREFIX, '').replaceAll(/\s/gu, '');
  const form = keyEncoding === 'hex' ? /^(?:[\da-f]{2})+$/iu : /^[\w+/-]{2,}={0,2}$/u;
  return form.test(key)
    ? { algorithm, keyEncoding, encoding, key }
    : `cloud.hmac: the value of the secret ${name} is not ${keyEncoding}.`;
}

/** Matches values that JSON, URL and form escaping all leave unchanged. */
const ALWAYS_PLAIN = /^[\w.-]+$/u;

/**
 * Replaces secret placeholders in the data of `cloud.hmac` with their values, or returns an error message.
 * @param valueOf returns `undefined` for a string that merely looks like a placeholder
 */
export function hmacData(
  given: string,
  valueOf: (placeholder: string, name: string) => string | undefined,
): { readonly data: string } | string {
  let unplain: string | undefined;
  const data = replacePlaceholders(given, (placeholder, name) => {
    const value = valueOf(placeholder, name)?.trim() ?? placeholder;
    if (!ALWAYS_PLAIN.test(value)) unplain ??= name;
    return value;
  });
  return unplain === undefined
    ? { data }
    : `The data contains the placeholder of the secret ${unplain}, whose value may have to ` +
        `be escaped there. Let functions read it: stormglass secret set ${unplain} --readable.`;
}
