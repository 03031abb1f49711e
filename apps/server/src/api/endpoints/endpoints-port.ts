/**
 * The port on which this process serves HTTP endpoints. It stays closed until something needs it, so that
 * servers on neighbouring ports can run side by side.
 */
import { once } from 'node:events';
import type { IncomingHttpHeaders, RequestListener, Server } from 'node:http';
import { isIPv6, Server as TcpServer } from 'node:net';
import { fail, type Result, succeed } from '@stormglass/core';
import { acceptInBatches } from '@stormglass/node';
import { isWildcard } from '../../config/setting-texts.ts';
import { isLoopback } from '../../config/config.ts';
import { ENDPOINT_HEADER } from '../forwarding/destination.ts';
import { createServer, KEEP_ALIVE_MS, LISTEN_BACKLOG } from '../../http/node-http.ts';
import { publicOriginOf } from '../../http/public-address.ts';
import { onClientError } from '../plugins/problems.ts';
import type { EndpointsAccess } from '../../spaces/endpoints-access.ts';
import { bareAddress, callerAddressBehind, proxyTestOf } from './caller-address.ts';
import { ADDRESS_HEADER, trustedAddressOf } from './public-headers.ts';

export interface EndpointsPortOptions {
  readonly host: string;
  /** 0 takes any free port. */
  readonly port: number;
  /** The address of a proxy or load balancer in front of the port. */
  readonly publicUrl?: string | undefined;
  /** The addresses and networks of proxies that tell the truth in the headers `X-Forwarded-…`. */
  readonly trustedProxies?: readonly string[] | undefined;
  /** The names that the server may be called by. */
  readonly hostNames?: readonly string[] | undefined;
  /** Makes `cluster local` open its own port in front of this one, and gives that port's number. */
  readonly openFront?: ((port: number) => Promise<Result<number>>) | undefined;
  readonly warn?: (message: string) => void;
}

const RETRY_MS = 1_000;

const hostOf = (address: string): string => (isIPv6(address) ? `[${address}]` : address);

function reasonOf(error: unknown): string {
  const code = error instanceof Error && 'code' in error ? error.code : undefined;
  if (code === 'EADDRINUSE') return 'another program is using it';
  return code === 'EACCES' ? 'it needs more rights than this user has' : String(error);
}

export class EndpointsPort implements EndpointsAccess {
  readonly server: Server = createServer({ keepAliveTimeout: KEEP_ALIVE_MS });
  readonly #options: EndpointsPortOptions;
  readonly #held: Parameters<RequestListener>[] = [];
  #listener: RequestListener | undefined;
  #opening: Promise<Result<number>> | undefined;
  #publicPort: number;
  #retry: NodeJS.Timeout | undefined;
  #isClosed = false;
  #hasWarnedOfLink = false;

  constructor(options: EndpointsPortOptions) {
    this.#options = options;
    this.#publicPort = options.port;
    const callerOf = callerAddressBehind(options.trustedProxies);
    const isProxy = proxyTestOf(options.trustedProxies);
    const { publicUrl, hostNames = [] } = options;
    void acceptInBatches(this.server);
    this.server.on('clientError', onClientError).on('request', (request, response) => {
      const { headers, socket } = request;
      headers[ENDPOINT_HEADER] = callerOf(socket.remoteAddress ?? '', headers['x-forwarded-for']);
      const isFromProxy = isProxy(bareAddress(socket.remoteAddress ?? ''));
      headers[ADDRESS_HEADER] =
        publicUrl ??
        trustedAddressOf(headers, { isFromProxy, hostNames }) ??
        `http://${hostOf(bareAddress(socket.localAddress ?? ''))}:${this.#publicPort}`;
      if (this.#listener === undefined) this.#held.push([request, response]);
      else this.#listener(request, response);
    });
  }

  get statedUrl(): string | undefined {
    return this.#options.publicUrl;
  }

  /** Requests wait until this is called. */
  serve(listener: RequestListener): void {
    this.#listener = listener;
    for (const held of this.#held.splice(0)) listener(...held);
  }

  /** Opens the port unless it is open, and gives the number at which callers have it. */
  listen(): Promise<Result<number>> {
    this.#opening ??= this.#listen().then((result) => {
      if (result.ok) this.#publicPort = result.value;
      else this.#opening = undefined;
      return result;
    });
    return this.#opening;
  }

  readonly open = async (): Promise<Result<undefined>> => {
    const result = await this.listen();
    return result.ok ? succeed(undefined) : result;
  };

  readonly reopen = async (): Promise<void> => {
    const result = await this.listen();
    if (result.ok || this.#isClosed) return;
    if (this.#retry === undefined)
      this.#options.warn?.(`${result.failure.detail} Until then, HTTP endpoints do not answer.`);
    clearTimeout(this.#retry);
    this.#retry = setTimeout(() => void this.reopen(), RETRY_MS).unref();
  };

  readonly urlOf = (headers: IncomingHttpHeaders, port = this.#publicPort): string => {
    const { host, publicUrl } = this.#options;
    if (publicUrl !== undefined) return publicUrl;
    const asked = new URL(publicOriginOf(headers)).hostname;
    const isAskedLocally = isLoopback(asked.replace(/^\[|\]$/gu, ''));
    // A port on the loopback address cannot be reached under the name of a proxy.
    const isReached = isWildcard(host) || isLoopback(host) === isAskedLocally;
    return `http://${isReached ? asked : hostOf(host)}:${port}`;
  };

  /** The server's own log has the warning once. */
  readonly warnOfLink = (): string | undefined => {
    const { host, publicUrl, trustedProxies = [], warn } = this.#options;
    const isReachedByOthers = isWildcard(host) || (isLoopback(host) && trustedProxies.length > 0);
    if (publicUrl !== undefined || !isReachedByOthers) return undefined;
    const warning =
      `cloud.resumeUrl created a link to ${this.urlOf({})}, which works only on the server's ` +
      'own machine. Set ENDPOINTS_URL to the address at which others reach the endpoints ' +
      'port.';
    if (!this.#hasWarnedOfLink) warn?.(warning);
    this.#hasWarnedOfLink = true;
    return warning;
  };

  /**
   * Takes no more connections, and calls back when the open ones have ended. The HTTP server's own `close`
   * would reset those on which a client is about to send.
   */
  stopListening(onUnconnected?: () => void): void {
    this.#isClosed = true;
    clearTimeout(this.#retry);
    TcpServer.prototype.close.call(this.server, onUnconnected);
  }

  close(): void {
    this.stopListening();
    this.server.close().closeAllConnections();
  }

  async #listen(): Promise<Result<number>> {
    const { host, port, openFront } = this.#options;
    if (this.#isClosed) return fail({ type: 'unavailable', detail: 'The server is stopping.' });
    try {
      if (!this.server.listening)
        await once(this.server.listen({ host, port, backlog: LISTEN_BACKLOG }), 'listening');
    } catch (error) {
      const detail =
        `Port ${port} cannot be opened for HTTP endpoints: ${reasonOf(error)}. ` +
        'Free it, or start the server with another ENDPOINTS_PORT.';
      return fail({ type: 'unavailable', detail });
    }
    const address = this.server.address();
    const bound = typeof address === 'object' && address !== null ? address.port : port;
    return openFront?.(bound) ?? succeed(bound);
  }
}
