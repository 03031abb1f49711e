/**
 * The secrets and credentials in the head of a request to an endpoint. Values that cannot occur by chance are
 * replaced later, in all arguments of a run.
 */
import querystring from 'node:querystring';
import type { Unrecorded } from '@stormglass/control';
import { type Failure, isCredentialName } from '@stormglass/core';
import type { Content } from '../../http/read-content.ts';
import { cookiesOf } from './credentials.ts';
import type { TriggerServices } from './endpoint-address.ts';
import type { RequestParts } from './request-values.ts';
import type { Route } from './route-table.ts';

type Secrets = TriggerServices['secrets'];

const CREDENTIAL = /^(?<scheme>\S+ +)?(?<token>.*)$/u;
/** A shorter part of a header, such as the value of `theme=dark`, is masked only with the rest. */
const PART_LENGTH_MIN = 8;

/** Each cookie costs a search. With more, the history leaves out the run's arguments and results. */
const COOKIES_MAX = 100;

const PLACEHOLDER_SENT: Failure = {
  type: 'invalid-request',
  detail:
    "The request contains a secret's placeholder, which is not accepted in place of the " +
    "secret's value.",
};

function partsOfCredential(value: string) {
  const { scheme = '', token = '' } = CREDENTIAL.exec(value)?.groups ?? {};
  const isBasic = /^basic /iu.test(scheme);
  const [user = '', ...rest] = isBasic ? Buffer.from(token, 'base64').toString().split(':') : [];
  return { scheme, token, basic: isBasic && rest.length > 0 ? [user, rest.join(':')] : undefined };
}

/** Puts placeholders where a credential, or a part of one for Basic authentication, is a secret's value. */
export function replaceSecrets(headers: Map<string, string>, secrets: Secrets): void {
  const hidden = secrets.opened().filter(({ readable }) => readable !== true);
  if (hidden.length === 0) return;
  const replaced = (text: string): string => {
    const secret = hidden.find(({ value }) => value.ok && value.value.trim() === text);
    return secret === undefined ? text : secrets.placeholderOf(secret.name);
  };
  for (const [name, value] of headers) {
    if (!isCredentialName(name, 'header') || name === 'cookie') continue;
    const { scheme, token, basic } = partsOfCredential(value);
    const pair = basic?.join(':') ?? '';
    const newPair =
      replaced(pair) === pair ? (basic?.map(replaced).join(':') ?? '') : replaced(pair);
    if (replaced(value) !== value) headers.set(name, replaced(value));
    else if (replaced(token) !== token) headers.set(name, scheme + replaced(token));
    else if (newPair !== pair) headers.set(name, scheme + Buffer.from(newPair).toString('base64'));
  }
}

/** A function would take the placeholder for the value, and everybody who sees the history knows it. */
export function checkPlaceholder(
  sent: Readonly<Record<string, unknown>>,
  { params, query }: RequestParts,
  body: Buffer | undefined,
  secrets: Secrets,
): Failure | undefined {
  if (secrets.opened().length === 0) return undefined;
  const headers = Object.values(sent).map(String);
  const pairs = headers.flatMap((value) => partsOfCredential(value).basic ?? []);
  const texts = [...headers, ...pairs, ...params.values(), ...query().values()];
  // The function may undo the escapes of JSON and of forms.
  const escaped = [...texts, body?.toString('latin1')].join(' ').replaceAll('\\u00', '%');
  return secrets.hasPlaceholder(querystring.unescape(escaped)) ? PLACEHOLDER_SENT : undefined;
}

/** The same for a body in another character set, whose bytes do not spell the placeholder. */
export function checkTranscodedBody(
  { isTranscoded, body, fields }: Content,
  secrets: Secrets,
): Failure | undefined {
  if (isTranscoded !== true || secrets.opened().length === 0) return undefined;
  return secrets.hasPlaceholder([body, ...fields.values()].join(' '))
    ? PLACEHOLDER_SENT
    : undefined;
}

/** `undefined` if the history may keep all of the request's run. */
export function unrecordedOf(
  request: RequestParts,
  sent: Readonly<Record<string, unknown>>,
  { http: { keepBodies = true } }: Route,
): Unrecorded | undefined {
  const names = Object.keys(sent).filter((name) => isCredentialName(name, 'header'));
  if (keepBodies && names.length === 0) return undefined;
  const headers = request.headers();
  const cookies = cookiesOf(headers);
  const values = names.flatMap((name) => (name === 'cookie' ? [] : (headers.get(name) ?? [])));
  const hasTooMany = cookies.length > COOKIES_MAX;
  const searched = hasTooMany ? [cookies.join('; ')] : cookies;
  const parts = [
    ...searched.map((cookie) => cookie.slice(cookie.indexOf('=') + 1)),
    ...values.map(partsOfCredential).flatMap(({ token, basic }) => [token, basic?.[1] ?? '']),
  ];
  const credentials = [
    ...values,
    ...searched,
    ...parts.filter((part) => part.length >= PART_LENGTH_MIN),
  ];
  return { credentials, bodies: !keepBodies || hasTooMany };
}
