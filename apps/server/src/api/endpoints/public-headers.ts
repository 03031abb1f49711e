/**
 * Gives a function the address at which callers reach its endpoint
 * (docs/reference/endpoints.md#the-public-address).
 * Every form builds its URL from these headers, whichever adapter its stored artifact has.
 */
import { publicOriginOf } from '../../http/public-address.ts';

/** @param statedUrl `ENDPOINTS_URL`, which no caller can change */
export function setPublicAddress(
  headers: Map<string, string>,
  statedUrl: string | undefined,
): void {
  const forwarded = {
    host: headers.get('host'),
    'x-forwarded-host': headers.get('x-forwarded-host'),
    'x-forwarded-proto': headers.get('x-forwarded-proto'),
  };
  const { host, protocol, pathname } = new URL(statedUrl ?? publicOriginOf(forwarded));
  headers.set('host', host);
  if (headers.has('x-forwarded-host')) headers.set('x-forwarded-host', host);
  if (protocol === 'https:' || headers.has('x-forwarded-proto'))
    headers.set('x-forwarded-proto', protocol.slice(0, -1));
  if (pathname !== '/') headers.set('x-forwarded-prefix', pathname.replace(/\/$/u, ''));
}
