/**
 * Passes HTTP requests and WebSocket upgrades on to another machine, through tunnels that are kept open.
 */
import type {
  Agent as HttpAgent,
  IncomingHttpHeaders,
  IncomingMessage,
  ServerResponse,
} from 'node:http';
import { type Duplex, PassThrough, pipeline } from 'node:stream';
import type { MachineId } from '@stormglass/core';
import type { Tunnels } from '@stormglass/node';
import { abortResponse } from '../../http/abort-response.ts';
import { Agent, request as httpRequest } from '../../http/node-http.ts';

export const MACHINE_HEADER = 'stormglass-machine';

/** Shorter than the time for which the other machine keeps an idle connection, so that this end closes it. */
const IDLE_MS = 30_000;
/** Each describes one connection, or was dealt with by the machine that the client reached. */
const NOT_PASSED_ON = new Set([
  'connection',
  'expect',
  'http2-settings',
  'keep-alive',
  // Trailers are dropped, and Node throws if one is announced for a body without chunks.
  'trailer',
  'upgrade',
  MACHINE_HEADER,
]);

/**
 * - `over`: the answer has begun, or the client has gone.
 * - `not-sent`: no tunnel could be opened, and the request is unread.
 * - `unanswered`: the tunnel broke, and the other machine may have acted.
 */
export type Forwarded = 'over' | 'not-sent' | 'unanswered';

const passedOn = (headers: IncomingHttpHeaders): IncomingHttpHeaders =>
  Object.fromEntries(Object.entries(headers).filter(([name]) => !NOT_PASSED_ON.has(name)));

/** Keeps the sender's spelling and repeats, which a handler for API Gateway's format 1.0 gets. */
function asSent({ headers, rawHeaders, headersDistinct }: IncomingMessage): IncomingHttpHeaders {
  const written = new Map(
    rawHeaders.flatMap((name, at) => (at % 2 === 0 ? [[name.toLowerCase(), name]] : [])),
  );
  const entries = Object.entries(passedOn(headers)).map(([name, value]) => {
    const values = headersDistinct[name] ?? [];
    return [
      written.get(name) ?? name,
      values.length > 1 && values.join(', ') === value ? values : value,
    ];
  });
  return Object.fromEntries(entries);
}

function headOf({ method, url, httpVersion, rawHeaders }: IncomingMessage): Buffer {
  const fields = rawHeaders.map((text, index) => (index % 2 === 0 ? `${text}: ` : `${text}\r\n`));
  return Buffer.from(`${method} ${url} HTTP/${httpVersion}\r\n${fields.join('')}\r\n`, 'latin1');
}

function passBack(answer: IncomingMessage, response: ServerResponse): void {
  // This machine chooses the framing that its client understands.
  const { 'transfer-encoding': _framing, ...headers } = passedOn(answer.headers);
  // A load balancer is no machine, and names the one that answered.
  const machine = response.getHeader(MACHINE_HEADER) ?? answer.headers[MACHINE_HEADER];
  if (machine !== undefined) response.setHeader(MACHINE_HEADER, machine);
  response.writeHead(answer.statusCode ?? 502, headers);
  if (response.req.httpVersion === '1.0') answer.once('error', () => abortResponse(response));
  pipeline(answer, response, () => undefined);
}

export class Forwarder {
  readonly #peers: Pick<Tunnels, 'openTunnel'>;
  readonly #agents = new Map<MachineId, HttpAgent>();

  constructor(peers: Pick<Tunnels, 'openTunnel'>) {
    this.#peers = peers;
  }

  forward(to: MachineId, request: IncomingMessage, response: ServerResponse): Promise<Forwarded> {
    const { promise, resolve } = Promise.withResolvers<Forwarded>();
    const { method, url: path } = request;
    const agent = this.#agentFor(to);
    const sent = httpRequest({ agent, method, path, headers: asSent(request), setHost: false });
    let isRead = false;
    const abandon = (): void => {
      if (!response.writableFinished) sent.destroy();
      resolve('over');
    };
    response.once('close', abandon);
    sent.once('socket', () => {
      isRead = true;
      if (request.readableEnded) sent.end();
      else request.pipe(sent);
    });
    sent.once('response', (answer) => {
      answer.once('end', () => {
        if (sent.writableEnded) return;
        // Node sends no more of a body once it has the answer, and a client may read only when all is sent.
        request.unpipe(sent).resume();
        sent.destroy();
      });
      if (response.headersSent) answer.destroy();
      else passBack(answer, response);
      resolve('over');
    });
    sent.on('error', () => {
      if (isRead) request.unpipe(sent).resume();
      if (response.headersSent) return;
      response.off('close', abandon);
      resolve(isRead ? 'unanswered' : 'not-sent');
    });
    return promise;
  }

  /** Resolves to false if no tunnel could be opened; the socket is untouched then. */
  async forwardUpgrade(
    to: MachineId,
    request: IncomingMessage,
    socket: Duplex,
    head: Buffer,
  ): Promise<boolean> {
    const tunnel = await this.#peers.openTunnel(to).catch(() => undefined);
    if (tunnel === undefined) return false;
    // `pipeline` would throw.
    if (socket.destroyed || tunnel.destroyed) {
      tunnel.destroy();
      return socket.destroyed;
    }
    tunnel.write(Buffer.concat([headOf(request), head]));
    pipeline(socket, tunnel, socket, () => {
      socket.destroy();
      tunnel.destroy();
    });
    return true;
  }

  close(): void {
    for (const agent of this.#agents.values()) agent.destroy();
  }

  #agentFor(machine: MachineId): HttpAgent {
    const known = this.#agents.get(machine);
    if (known !== undefined) return known;
    const agent = new Agent({ keepAlive: true, timeout: IDLE_MS });
    agent.createConnection = (_options, done) => {
      this.#peers.openTunnel(machine).then(
        (tunnel) => done?.(null, tunnel),
        (error: Error) => done?.(error, new PassThrough()),
      );
      return undefined;
    };
    this.#agents.set(machine, agent);
    return agent;
  }
}
