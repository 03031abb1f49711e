/**
 * Gives a function the address at which callers reach its endpoint
 * (docs/reference/endpoints.md#the-public-address). Every form builds its URL from these headers. Functions
 * put that URL into mails and redirects, so a caller must not be able to choose it.
 */
import type { IncomingHttpHeaders } from 'node:http';
import { prefixOf, publicOriginOf } from '../../http/public-address.ts';

/** Carries the address from the machine that has the caller's connection to the one that runs the request. */
export const ADDRESS_HEADER = 'stormglass-address';

interface Trust {
  /** The request comes from one of `TRUSTED_PROXIES`. */
  readonly isFromProxy: boolean;
  /** The names that the server may be called by. */
  readonly hostNames: readonly string[];
}

/** A proxy that appends to a header keeps the caller's entries in front of its own. */
const lastOf = (header: string | string[] | undefined): string | undefined =>
  header === undefined ? undefined : String(header).split(',').at(-1);

/** The address that a request names, or `undefined` if only its caller vouches for it. */
export function trustedAddressOf(
  headers: IncomingHttpHeaders,
  { isFromProxy, hostNames }: Trust,
): string | undefined {
  const direct = { host: headers.host, 'x-forwarded-proto': headers['x-forwarded-proto'] };
  const host = lastOf(headers['x-forwarded-host']);
  const forwarded = publicOriginOf({ ...direct, 'x-forwarded-host': host });
  if (isFromProxy)
    return forwarded + prefixOf({ 'x-forwarded-prefix': lastOf(headers['x-forwarded-prefix']) });
  return [forwarded, publicOriginOf(direct)].find((origin) =>
    hostNames.includes(new URL(origin).hostname),
  );
}

/** Replaces or removes each header from which a framework may take the address. */
export function setPublicAddress(headers: Map<string, string>, address: string): void {
  const { host, protocol, pathname } = URL.parse(address) ?? new URL('http://localhost');
  headers.set('host', host);
  if (headers.has('x-forwarded-host')) headers.set('x-forwarded-host', host);
  if (protocol === 'https:' || headers.has('x-forwarded-proto'))
    headers.set('x-forwarded-proto', protocol.slice(0, -1));
  if (pathname === '/') headers.delete('x-forwarded-prefix');
  else headers.set('x-forwarded-prefix', pathname.replace(/\/$/u, ''));
  headers.delete('x-forwarded-port');
  if (/\bhost=/iu.test(headers.get('forwarded') ?? '')) headers.delete('forwarded');
}
