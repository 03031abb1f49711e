/**
 * The address of the caller of an endpoint. Only the proxies of `TRUSTED_PROXIES` are believed about it.
 */
import { BlockList, isIP } from 'node:net';

/** @param forwardedFor the header `X-Forwarded-For`, to which each proxy has added its own caller */
export type CallerAddress = (
  peer: string,
  forwardedFor: string | readonly string[] | undefined,
) => string;

const familyOf = (address: string) => (isIP(address) === 6 ? 'ipv6' : 'ipv4');

/** Without a port, and without the prefix with which an IPv6 socket names an IPv4 peer. */
export const bareAddress = (text: string): string =>
  text.trim().replace(/^(?:::ffff:)?([\d.]+)(?::\d+)?$|^\[(.+)\](?::\d+)?$/iu, '$1$2');

/** @param networks addresses, or networks such as `10.0.0.0/8` */
export function proxyTestOf(networks: readonly string[] = []): (address: string) => boolean {
  if (networks.length === 0) return () => false;
  const trusted = new BlockList();
  for (const [address = '', bits] of networks.map((network) => network.split('/'))) {
    if (bits === undefined) trusted.addAddress(address, familyOf(address));
    else trusted.addSubnet(address, Number(bits), familyOf(address));
  }
  return (address) => trusted.check(address, familyOf(address));
}

export function callerAddressBehind(networks: readonly string[] = []): CallerAddress {
  if (networks.length === 0) return bareAddress;
  const isProxy = proxyTestOf(networks);
  return (peer, forwardedFor = '') => {
    let caller = bareAddress(peer);
    // The entries before the first untrusted one may be the caller's own invention.
    for (const before of String(forwardedFor).split(',').map(bareAddress).toReversed()) {
      if (isIP(before) === 0 || !isProxy(caller)) break;
      caller = before;
    }
    return caller;
  };
}
