/**
 * Decides whether the server may dial an address to which a listed host leads. Whoever controls a name can
 * point it anywhere, so an address outside the public internet has to be listed itself.
 */
import ipaddr from 'ipaddr.js';
import { addressOfHost, hostAtPort } from '../base/host-pattern.ts';

type Address = ipaddr.IPv4 | ipaddr.IPv6;

export interface AddressRule {
  /** Normal entries. */
  readonly hosts: readonly string[];
  /** The port of the server's API, once it listens. */
  readonly ownPort: number | undefined;
  /** The addresses of this machine's interfaces. Asked only for a request to `ownPort`. */
  readonly ownAddresses: () => readonly string[];
}

export type AddressVerdict = 'allowed' | 'not-listed' | 'own-port';

const GLOBAL_UNICAST = ipaddr.parseCIDR('2000::/3');
/** NAT64 carries a request to the IPv4 address in the last four bytes. */
const NAT64 = ipaddr.parseCIDR('64:ff9b::/96');

/** An IPv4-mapped address is its IPv4 address. */
const parse = (text: string | undefined): Address | undefined =>
  text !== undefined && ipaddr.isValid(text) ? ipaddr.process(text) : undefined;

function isPublic(address: Address): boolean {
  if (address instanceof ipaddr.IPv4) return address.range() === 'unicast';
  if (address.match(NAT64)) return isPublic(ipaddr.fromByteArray(address.toByteArray().slice(-4)));
  return address.match(GLOBAL_UNICAST) && address.range() === 'unicast';
}

export function judgeAddress(text: string, port: number, rule: AddressRule): AddressVerdict {
  const address = parse(text);
  if (address === undefined) return 'not-listed';
  const bytes = address.toByteArray().join();
  const isSame = (other: string | undefined): boolean =>
    parse(other)?.toByteArray().join() === bytes;
  if (port === rule.ownPort && (!isPublic(address) || rule.ownAddresses().some(isSame)))
    return 'own-port';
  const isListed = (entry: string): boolean => isSame(addressOfHost(hostAtPort(entry, port) ?? ''));
  return isPublic(address) || rule.hosts.some(isListed) ? 'allowed' : 'not-listed';
}
