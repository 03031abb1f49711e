/**
 * Chooses the proxy of a request by `HTTP_PROXY`, `HTTPS_PROXY` and `NO_PROXY`.
 */
import ipaddr from 'ipaddr.js';
import { FetchError } from '../base/fetch-error.ts';
import { addressOfHost, type Target } from '../base/host-pattern.ts';

export interface ProxySettings {
  readonly http: string | undefined;
  readonly https: string | undefined;
  readonly exceptions: readonly string[];
}

const WITH_PORT = /^(?<name>\[.*\]|[^:]*):(?<port>\d+)$/u;

function coversAddress(entry: string, text: string): boolean {
  const address = ipaddr.parse(text);
  const single = addressOfHost(entry);
  if (single !== undefined) return ipaddr.parse(single).toString() === address.toString();
  if (!ipaddr.isValidCIDR(entry)) return false;
  const [network, bits] = ipaddr.parseCIDR(entry);
  return network.kind() === address.kind() && address.match(network, bits);
}

/** An entry is `*`, an address, a network, or a domain with the names below it; each may have a port. */
function covers(entry: string, { host, port }: Target): boolean {
  const { name = entry, port: only = port } = WITH_PORT.exec(entry)?.groups ?? {};
  if (Number(only) !== port) return false;
  if (name === '*') return true;
  const address = addressOfHost(host);
  if (address !== undefined) return coversAddress(name, address);
  const domain = name.toLowerCase().replaceAll(/^\*?\.|\.$/gu, '');
  return host === domain || host.endsWith(`.${domain}`);
}

/** The proxy's URL, or `undefined` for a direct connection. Throws a {@link FetchError} if it is no URL. */
export function proxyFor(
  { http, https, exceptions }: ProxySettings,
  protocol: string,
  target: Target,
): string | undefined {
  const isOwn = protocol === 'https:' && https !== undefined;
  const text = isOwn ? https : http;
  if (text === undefined || exceptions.some((entry) => covers(entry, target))) return undefined;
  const url = URL.parse(text.includes('://') ? text : `http://${text}`);
  if (url?.protocol === 'http:' || url?.protocol === 'https:') return url.href;
  // The text may have a password.
  const message = `The server's ${isOwn ? 'HTTPS' : 'HTTP'}_PROXY is not a URL such as http://proxy.example:3128.`;
  throw new FetchError('fetch-failed', message);
}
