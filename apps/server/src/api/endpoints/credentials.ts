/**
 * Keeps the server's own credentials from functions. Browsers send the studio's cookie to every port of its
 * host, and accept one from every port.
 */
import type { IncomingHttpHeaders } from 'node:http';
import { bearerOf } from '../../access/sign-ins.ts';
import { ENDPOINT_HEADER } from '../forwarding/destination.ts';
import { ADDRESS_HEADER } from './public-headers.ts';

/** A browser sends a cookie without a name as its value, so `=stormglass=x` counts too. */
const STUDIO_COOKIE = /^[\s=]*stormglass(?:-\d+)?\s*=/u;

/** @param cookie `name=value`, with or without attributes */
export const isStudioCookie = (cookie: string): boolean => STUDIO_COOKIE.test(cookie);

/** @param isCredential whether a string is an API key's secret or the server's token */
export function headersForFunction(
  sent: IncomingHttpHeaders,
  isCredential: (text: string) => boolean,
): Map<string, string> {
  const headers = new Map<string, string>();
  for (const [name, value] of Object.entries(sent)) {
    if (value !== undefined && name !== ENDPOINT_HEADER && name !== ADDRESS_HEADER)
      headers.set(name, String(value));
  }
  const bearer = bearerOf(sent);
  if (bearer !== undefined && isCredential(bearer.trim())) headers.delete('authorization');
  const apiKeys = headers.get('x-api-key')?.split(',');
  if (apiKeys?.some((apiKey) => isCredential(apiKey.trim())) === true) headers.delete('x-api-key');
  const cookies = cookiesOf(headers).filter((cookie) => !isStudioCookie(cookie));
  if (cookies.length > 0) headers.set('cookie', cookies.join('; '));
  else headers.delete('cookie');
  return headers;
}

export const cookiesOf = (headers: ReadonlyMap<string, string>): readonly string[] =>
  headers
    .get('cookie')
    ?.split(';')
    .map((cookie) => cookie.trim())
    .filter((cookie) => cookie !== '') ?? [];
