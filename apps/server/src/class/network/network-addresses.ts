/**
 * The addresses at which other machines reach this server.
 */
import { isIPv6 } from 'node:net';
import { type NetworkInterfaceInfo, networkInterfaces } from 'node:os';
import type { ClassAddress } from '@stormglass/contract';
import { orUndefined } from '@stormglass/core';
import { isLoopback } from '../../config/config.ts';
import { isWildcard } from '../../config/setting-texts.ts';

type Interfaces = NodeJS.Dict<readonly Pick<NetworkInterfaceInfo, 'address' | 'internal'>[]>;

/** Kinds of network by the name of the interface. Phones most likely reach those of low rank. */
const NETWORK_KINDS = [
  { rank: 0, label: 'Wi-Fi', pattern: /^(?:wl|wi-?fi|ap\d)/iu },
  { rank: 1, label: 'Ethernet', pattern: /^(?:eth|en[a-z])/iu },
  { rank: 3, label: 'VPN', pattern: /^(?:u?tun|tap|wg|ppp|tailscale|zt)/iu },
  {
    rank: 4,
    label: 'Virtual network',
    pattern: /^(?:docker|br-|veth|virbr|vmnet|vbox|lx[cd]|cni|podman)/iu,
  },
];
const UNKNOWN_KIND = { rank: 2, label: 'Network' };

/** The most promising address first. Empty for a server on loopback. */
export function networkAddresses(
  host: string,
  port: number,
  // Some sandboxes forbid listing the interfaces.
  interfaces: Interfaces = orUndefined(networkInterfaces) ?? {},
): ClassAddress[] {
  if (isLoopback(host)) return [];
  return Object.entries(interfaces)
    .flatMap(([name, addresses = []]) => {
      const { rank, label } =
        NETWORK_KINDS.find(({ pattern }) => pattern.test(name)) ?? UNKNOWN_KIND;
      return addresses
        .filter(({ address, internal }) =>
          isWildcard(host) ? !internal && !isIPv6(address) : address === host,
        )
        .map(({ address }) => ({ rank, address, network: `${label} (${name})` }));
    })
    .toSorted((a, b) => a.rank - b.rank)
    .map(({ address, network }) => ({
      url: `http://${isIPv6(address) ? `[${address}]` : address}:${port}`,
      network,
    }));
}
