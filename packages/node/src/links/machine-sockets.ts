/**
 * The connections between machines, up to the end of their handshake: TLS 1.3 with a pre-shared key and
 * no certificates, then one line of JSON in each direction.
 */
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import type { Socket } from 'node:net';
import { connect, createServer, type Server, type TLSSocket } from 'node:tls';
import { helloAnswer, type MachineHello, machineHello } from '@stormglass/runtime';
import { keptLookup } from '../kept-lookup.ts';
import type { Log } from '../log.ts';

/** OpenSSL ties a pre-shared key to the suites with SHA-256. */
const TLS = { minVersion: 'TLSv1.3', ciphers: 'TLS_AES_128_GCM_SHA256' } as const;
const IDENTITY = 'stormglass';
const HANDSHAKE_MS_MAX = 5_000;
/** Beyond this many connections that have not proved the key, the oldest is closed. */
const UNPROVEN_MAX = 256;
const LINE_BYTES_MAX = 4_096;
const NEWLINE = 0x0a;

const secretOf = (key: string): Buffer => createHash('sha256').update(key).digest();
const remoteOf = (socket: Socket): string => `${socket.remoteAddress}:${socket.remotePort}`;
const ignore = (): void => undefined;

export const reasonOf = (cause: unknown): string =>
  cause instanceof Error
    ? cause.message.trim() || String(Reflect.get(cause, 'code'))
    : String(cause);

/** Reads one line of JSON, and leaves what follows it in the socket. */
async function readLine(socket: TLSSocket): Promise<unknown> {
  const { promise, resolve, reject } = Promise.withResolvers<string>();
  let bytes = Buffer.alloc(0);
  const onClose = (): void => reject(socket.errored ?? new Error('The connection was closed'));
  const onReadable = (): void => {
    const chunk: unknown = socket.read();
    if (!Buffer.isBuffer(chunk)) return;
    bytes = Buffer.concat([bytes, chunk]);
    const end = bytes.indexOf(NEWLINE);
    if (end === -1) {
      if (bytes.length > LINE_BYTES_MAX) reject(new Error('The first line is too long'));
      return;
    }
    socket.off('readable', onReadable);
    if (end + 1 < bytes.length) socket.unshift(bytes.subarray(end + 1));
    resolve(bytes.toString('utf8', 0, end));
  };
  socket.on('readable', onReadable).on('close', onClose);
  try {
    return JSON.parse(await promise);
  } finally {
    socket.off('readable', onReadable).off('close', onClose);
  }
}

const lineOf = (value: object): string => `${JSON.stringify(value)}\n`;

/** A connection whose hello waits for its answer. It is closed if none is given in time. */
export interface Caller {
  readonly hello: MachineHello;
  readonly socket: TLSSocket;
  readonly accept: () => void;
  readonly refuse: (reason: string) => void;
}

export interface ListenOptions {
  readonly host: string;
  /** 0 takes a free port. */
  readonly port: number;
  readonly log: Log;
}

export class MachineSockets {
  readonly #server: Server;
  readonly #log: Log;
  /** By remote address, oldest first. */
  readonly #unproven = new Map<string, Socket>();
  readonly #inHandshake = new Set<Socket>();
  #opened: { readonly secret: Buffer; readonly onCaller: (caller: Caller) => void } | undefined;

  private constructor(log: Log) {
    this.#log = log;
    this.#server = createServer({ ...TLS, pskCallback: () => this.#opened?.secret ?? null });
    this.#server.on('connection', (socket: Socket) => this.#awaitProof(socket));
    this.#server.on('secureConnection', (socket) => void this.#greet(socket));
    this.#server.on('tlsClientError', (error, socket) => {
      log.debug({ reason: reasonOf(error) }, 'a connection without the key was refused');
      socket.destroy();
    });
  }

  /** Rejects with an error that names the remedy if the port cannot be bound. */
  static async listen({ host, port, log }: ListenOptions): Promise<MachineSockets> {
    const sockets = new MachineSockets(log);
    try {
      await once(sockets.#server.listen({ host, port }), 'listening');
    } catch (cause) {
      const code: unknown = cause instanceof Error ? Reflect.get(cause, 'code') : undefined;
      const remedy =
        code === 'EADDRINUSE' || code === 'EACCES'
          ? 'Set CLUSTER_PORT to another port, or to 0 for any free one.'
          : 'Set CLUSTER_HOST to an address of this machine.';
      const what = `Cannot listen for other machines on ${host}:${port}`;
      throw new Error(`${what} (${reasonOf(cause)}). ${remedy}`, { cause });
    }
    sockets.#server.on('error', (error) =>
      log.warn({ reason: reasonOf(error) }, 'a connection could not be accepted'),
    );
    return sockets;
  }

  get port(): number {
    const address = this.#server.address();
    return typeof address === 'object' && address !== null ? address.port : 0;
  }

  /** Until this call every connection is refused. */
  open(key: string, onCaller: (caller: Caller) => void): void {
    this.#opened = { secret: secretOf(key), onCaller };
  }

  /** Resolves once the other machine has accepted the hello. */
  async dial(address: string, greeting: MachineHello): Promise<TLSSocket> {
    if (this.#opened === undefined) throw new Error('This machine has no links');
    const psk = this.#opened.secret;
    const colon = address.lastIndexOf(':');
    const socket = connect({
      ...TLS,
      host: address.slice(0, colon).replace(/^\[(.*)\]$/u, '$1'),
      port: Number(address.slice(colon + 1)),
      lookup: keptLookup,
      pskCallback: () => ({ psk, identity: IDENTITY }),
      // Called only if the other end shows a certificate instead of knowing the key.
      checkServerIdentity: () => new Error('The other end is not a machine of this cluster'),
    });
    const endHandshake = this.#beginHandshake(socket);
    socket.once('secureConnect', () => socket.write(lineOf(greeting)));
    try {
      const { refusal } = helloAnswer.parse(await readLine(socket));
      if (refusal !== undefined) throw new Error(refusal);
      endHandshake();
      return socket;
    } catch (cause) {
      socket.destroy();
      throw cause;
    }
  }

  /** Stops listening, and closes the connections that are still in their handshake. */
  close(): void {
    this.#opened = undefined;
    this.#server.close();
    for (const socket of [...this.#unproven.values(), ...this.#inHandshake]) socket.destroy();
  }

  #awaitProof(socket: Socket): void {
    const remote = remoteOf(socket);
    const timer = setTimeout(() => {
      if (this.#unproven.get(remote) === socket) socket.destroy();
    }, HANDSHAKE_MS_MAX).unref();
    socket.on('error', ignore).once('close', () => {
      clearTimeout(timer);
      if (this.#unproven.get(remote) === socket) this.#unproven.delete(remote);
    });
    this.#unproven.get(remote)?.destroy();
    this.#unproven.set(remote, socket);
    for (const [oldest, unproven] of this.#unproven) {
      if (this.#unproven.size <= UNPROVEN_MAX) break;
      this.#unproven.delete(oldest);
      unproven.destroy();
    }
  }

  /** Returns the function that lifts the handshake's deadline. */
  #beginHandshake(socket: TLSSocket): () => void {
    const timer = setTimeout(
      () => socket.destroy(new Error(`No answer within ${HANDSHAKE_MS_MAX / 1000} s`)),
      HANDSHAKE_MS_MAX,
    );
    const end = (): void => {
      clearTimeout(timer);
      this.#inHandshake.delete(socket);
    };
    this.#inHandshake.add(socket);
    socket.setNoDelay(true).on('error', ignore).once('close', end);
    return end;
  }

  async #greet(socket: TLSSocket): Promise<void> {
    this.#unproven.delete(remoteOf(socket));
    const endHandshake = this.#beginHandshake(socket);
    const refuse = (refusal: string): void => void socket.resume().end(lineOf({ refusal }));
    const accept = (): void => {
      endHandshake();
      socket.write(lineOf({}));
    };
    let line: unknown;
    try {
      line = await readLine(socket);
    } catch (cause) {
      this.#log.debug({ reason: reasonOf(cause) }, 'a connection ended before its hello');
      socket.destroy();
      return;
    }
    const parsed = machineHello.safeParse(line);
    if (parsed.success) this.#opened?.onCaller({ hello: parsed.data, socket, accept, refuse });
    else refuse('Not a hello of this release');
  }
}
