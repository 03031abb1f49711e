/**
 * The entries of a list of hosts: `api.pay.example`, `*.chat.example`, `127.0.0.1:8080`, `[::1]:8080`.
 */
import { isIP } from 'node:net';

/** Where a request goes. `host` is in the form of `URL.hostname`, without a last dot. */
export interface Target {
  readonly host: string;
  readonly port: number;
}

const ENTRY = /^(?<wildcard>\*\.)?(?<host>\[[^\]]+\]|[^\s/\\?#@:*%[\]]+)(?::(?<port>\d{1,5}))?$/u;
const NAME = /^[\w-]+(?:\.[\w-]+)*$/u;
const PORT_MAX = 65_535;
const DEFAULT_PORTS = { 'http:': 80, 'https:': 443 };

const hostOf = (url: URL): string => url.hostname.replace(/\.$/u, '');

/** The address without brackets; `undefined` if the host is a name. */
export function addressOfHost(host: string): string | undefined {
  const bare = host.replace(/^\[(.*)\]$/u, '$1');
  return isIP(bare) === 0 ? undefined : bare;
}

/** `undefined` unless the URL is one of HTTP or HTTPS. */
export function targetOf(url: URL): Target | undefined {
  const { protocol, port } = url;
  if (protocol !== 'http:' && protocol !== 'https:') return undefined;
  return { host: hostOf(url), port: port === '' ? DEFAULT_PORTS[protocol] : Number(port) };
}

const isDefaultPort = (port: number): boolean => Object.values(DEFAULT_PORTS).includes(port);

/** The shortest entry that covers the target. */
export const entryOf = ({ host, port }: Target): string =>
  isDefaultPort(port) ? host : `${host}:${port}`;

/**
 * The entry as URLs spell its host: in lower case, in Punycode, an address in its usual form. `undefined`
 * if the text is no entry.
 */
export function normalEntry(text: string): string | undefined {
  const { wildcard = '', host: spelt, port } = ENTRY.exec(text.trim())?.groups ?? {};
  const url = spelt === undefined ? null : URL.parse(`http://${spelt}`);
  if (url === null || Number(port) === 0 || Number(port) > PORT_MAX) return undefined;
  const host = hostOf(url);
  const isValid = addressOfHost(host) === undefined ? NAME.test(host) : wildcard === '';
  return isValid ? `${wildcard}${host}${port === undefined ? '' : `:${Number(port)}`}` : undefined;
}

/** The host of a normal entry, if the entry covers this port. */
export function hostAtPort(entry: string, port: number): string | undefined {
  const listed = /:(\d+)$/u.exec(entry);
  if (listed === null) return isDefaultPort(port) ? entry : undefined;
  return Number(listed[1]) === port ? entry.slice(0, listed.index) : undefined;
}

/** A wildcard covers the names below its domain at any depth, and not the domain itself. */
export const isListed = (entries: readonly string[], { host, port }: Target): boolean =>
  entries.some((entry) => {
    const listed = hostAtPort(entry, port);
    return listed?.startsWith('*.') === true ? host.endsWith(listed.slice(1)) : listed === host;
  });

/** Among the entries that cover one target, a name beats a wildcard, then a longer domain, then a port. */
function specificityOf(entry: string): number {
  const host = entry.replace(/:\d+$/u, '');
  const labels = host.split('.').length - (host.startsWith('*.') ? 1 : 0);
  return 2 * labels + (host === entry ? 0 : 1);
}

/**
 * Whether the most specific of the entries that cover the host is one of the harmless ones.
 * @param host as a URL has it, with its port if it names one
 */
export function isHarmlessAmong(
  entries: readonly string[],
  harmless: readonly string[],
  host: string,
): boolean {
  const targets = ['https', 'http'].flatMap((scheme) => {
    const url = URL.parse(`${scheme}://${host}`);
    return (url === null ? undefined : targetOf(url)) ?? [];
  });
  const covering = entries.filter((entry) => targets.some((target) => isListed([entry], target)));
  const highest = Math.max(...covering.map((entry) => specificityOf(entry)));
  return covering.some((entry) => specificityOf(entry) === highest && harmless.includes(entry));
}
