/**
 * The cookie of a sign-in, as headers carry it.
 */
import type { IncomingHttpHeaders } from 'node:http';
import { parseCookie, stringifySetCookie } from 'cookie';
import { prefixOf, publicOriginOf } from '../http/public-address.ts';

/** Browsers share cookies between the ports of a host, so the name includes the port. */
function cookieName({ host = '' }: IncomingHttpHeaders): string {
  const port = /:(?<port>\d{1,5})$/u.exec(host)?.groups?.['port'];
  return port === undefined ? 'stormglass' : `stormglass-${port}`;
}

export const readCookie = (headers: IncomingHttpHeaders): string | undefined =>
  parseCookie(headers.cookie ?? '')[cookieName(headers)];

/** Uses `Max-Age` instead of `Expires`, because the browser's clock may be wrong. */
export const cookieHeader = (request: IncomingHttpHeaders, value: string, lifetimeMs: number) => ({
  'set-cookie': stringifySetCookie({
    name: cookieName(request),
    value,
    maxAge: Math.ceil(lifetimeMs / 1_000),
    path: prefixOf(request) || '/',
    httpOnly: true,
    sameSite: 'strict',
    secure: publicOriginOf(request).startsWith('https:'),
  }),
});
