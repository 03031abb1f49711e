/**
 * The address at which the sender of a request has this server, which a reverse proxy may have changed.
 * The sender controls these headers, so they shape only its own answer and never decide access.
 */
import type { IncomingHttpHeaders } from 'node:http';
import { isLoopback } from '../config/config.ts';

/** Path segments that are safe in a cookie, a header and HTML. */
const PREFIX = /^(?:\/[\w.~%+=:@-]+)+$/u;

/** The outermost proxy's entry of a header to which each proxy adds one. */
const firstOf = (header: string | string[] | undefined): string | undefined =>
  header === undefined ? undefined : String(header).split(',', 1)[0]?.trim();

/** The path that a proxy has taken off the request, such as `/stormglass`; empty at the root. */
export function prefixOf(headers: IncomingHttpHeaders): string {
  const prefix = firstOf(headers['x-forwarded-prefix'])?.replace(/\/$/u, '') ?? '';
  return PREFIX.test(prefix) ? prefix : '';
}

/** The path of the root for links in an answer, without a last slash. Relative if the prefix is unknown. */
export function rootOf({ url, headers }: { url: string; headers: IncomingHttpHeaders }): string {
  const [path = ''] = url.split('?', 1);
  const depth = Math.max(0, path.split('/').length - 2);
  return prefixOf(headers) || '/..'.repeat(depth).slice(1) || '.';
}

function webUrlOf(text: string | undefined): URL | undefined {
  const url = URL.parse(text ?? '');
  return url?.protocol === 'http:' || url?.protocol === 'https:' ? url : undefined;
}

/** Whether `page` is the server's own page, behind a proxy that replaced `Host` or dropped its port. */
function isProxiedPage(page: URL, named: URL, headers: IncomingHttpHeaders): boolean {
  if ((headers['sec-fetch-site'] ?? 'same-origin') !== 'same-origin') return false;
  if (page.hostname === named.hostname) return named.port === '' || page.port === named.port;
  return isLoopback(named.hostname) && !isLoopback(page.hostname);
}

/** Browsers send no `Origin` with a GET of their own origin, so the studio's pages send `X-Page-Origin`. */
export function publicOriginOf(headers: IncomingHttpHeaders): string {
  const stated = webUrlOf(firstOf(headers['x-page-origin']));
  if (stated !== undefined) return stated.origin;
  const scheme = firstOf(headers['x-forwarded-proto']) === 'https' ? 'https' : 'http';
  const host = firstOf(headers['x-forwarded-host']) ?? headers.host;
  const named = webUrlOf(`${scheme}://${host ?? 'localhost'}`) ?? new URL('http://localhost');
  const page = webUrlOf(headers.origin);
  return (page !== undefined && isProxiedPage(page, named, headers) ? page : named).origin;
}
