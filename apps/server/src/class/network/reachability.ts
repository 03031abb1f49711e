/**
 * Whether and where other machines reach this server.
 */
import type { IncomingHttpHeaders, Server } from 'node:http';
import type { Socket } from 'node:net';
import type { ClassDetail } from '@stormglass/contract';
import { isLoopback } from '../../config/config.ts';
import { prefixOf, publicOriginOf } from '../../http/public-address.ts';
import { networkAddresses } from './network-addresses.ts';
import { isWildcard } from '../../config/setting-texts.ts';
import { wslNetwork } from './wsl.ts';

/** Also takes IPv6 in brackets, and IPv4 as a dual-stack socket reports it. */
function isLocal(host: string): boolean {
  const bare = host.replaceAll(/[[\]]|^::ffff:/gu, '');
  return isLoopback(bare) || isWildcard(bare);
}

const publicUrlOf = (headers: IncomingHttpHeaders): string =>
  publicOriginOf(headers) + prefixOf(headers);

export class Reachability {
  readonly #server: Server;
  readonly #wsl = wslNetwork();
  #isReached = false;

  constructor(server: Server) {
    this.#server = server;
  }

  watchConnections(): void {
    this.#server.on('connection', (socket: Socket) => {
      if (this.#isReached) return;
      const { remoteAddress, localAddress } = socket;
      this.#isReached =
        remoteAddress !== undefined && remoteAddress !== localAddress && !isLocal(remoteAddress);
    });
  }

  /** Behind a proxy on this machine, only a header shows where a request comes from. */
  noteForwarded({ 'x-forwarded-for': client }: IncomingHttpHeaders): void {
    if (typeof client === 'string' && !isLocal(client)) this.#isReached = true;
  }

  /** The address that the presenter uses comes first unless it is local: it may be a name or a proxy. */
  describe(headers: IncomingHttpHeaders): Omit<ClassDetail, 'title'> {
    const address = this.#server.address();
    const bound = typeof address === 'object' && address !== null ? address : undefined;
    const found = bound === undefined ? [] : networkAddresses(bound.address, bound.port);
    const origin = publicUrlOf(headers);
    const used = found.find(({ url }) => url === origin) ?? { url: origin, network: 'This page' };
    const addresses = isLocal(URL.parse(origin)?.hostname ?? 'localhost')
      ? found
      : [...new Set([used, ...found])];
    const isOpenToNetwork =
      addresses.length > 0 || (bound !== undefined && !isLoopback(bound.address));
    return { isOpenToNetwork, isReached: this.#isReached, addresses, wsl: this.#wsl };
  }

  bestOrigin(headers: IncomingHttpHeaders): string {
    return this.describe(headers).addresses[0]?.url ?? publicUrlOf(headers);
  }
}
