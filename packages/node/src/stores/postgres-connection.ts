/**
 * One connection to one PostgreSQL server, with deadlines. A statement is never cancelled: one that waits for
 * the standby would then report success without being replicated.
 */
import { Socket } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import type { Client, QueryResultRow } from 'pg';
import { keptLookup } from '../kept-lookup.ts';
import { EngineRefused } from './engine-refused.ts';
import { SESSION_SETTINGS, type Statement } from './postgres-sql.ts';
import { isSocket, type PostgresHost, type PostgresTarget } from './postgres-url.ts';

/** How long a server may be silent about a small statement. */
export const DEADLINE_MS = 2000;
const CONNECT_DEADLINE_MS = 4000;

/** Holds only text and code of its cause, whose other properties may quote what was sent. */
export class PostgresError extends Error {
  override readonly name = 'PostgresError';
  /**
   * An SQLSTATE, a code of Node, or one of `deadline`, `no-password`, `not-replicated`, `read-only`, `refused`,
   * `tls` and `unbound`.
   */
  readonly code: string;

  constructor(code: string, message: string) {
    super(message);
    this.code = code;
  }
}

export function postgresErrorOf(cause: unknown): PostgresError {
  if (cause instanceof PostgresError) return cause;
  if (cause instanceof EngineRefused) return new PostgresError('refused', cause.message);
  if (!(cause instanceof Error)) return new PostgresError('', String(cause));
  const code = 'code' in cause ? String(cause.code) : '';
  // A server that stops during the handshake is no wrong setting.
  const isTls =
    !('severity' in cause) &&
    code !== 'ECONNRESET' &&
    /SSL|TLS|CERT|SIGNATURE/iu.test(code + cause.message);
  return new PostgresError(isTls ? 'tls' : code, cause.message.trim() || code);
}

/** The server rejects this way of connecting (28000: by pg_hba.conf), so another may work. */
const invitesOtherTransport = ({ code }: PostgresError): boolean =>
  code === 'tls' || code === '28000' || code === 'unbound';

/** `pg` calls `connect` with a port and a host, or with a path, and has no option for the lookup. */
function socketForPg(): Socket {
  const socket = new Socket();
  const connect = socket.connect.bind(socket);
  return Object.assign(socket, {
    connect: (port: number | string, host = '') =>
      typeof port === 'string' ? connect(port) : connect({ port, host, lookup: keptLookup }),
  });
}

const unbound = (): PostgresError =>
  new PostgresError('unbound', 'it does not bind the password to its TLS connection');

export class PostgresConnection {
  readonly #socket = socketForPg();
  readonly #client: Client;
  #hasSkippedStandby = false;
  /** How far the server has come with SCRAM's channel binding, which `pg` prefers but cannot require. */
  #binding: 'none' | 'offered' | 'done' = 'none';

  private constructor(create: (socket: Socket) => Client) {
    this.#client = create(this.#socket);
    this.#client.on('error', () => this.destroy());
    this.#client.connection
      .on('authenticationSASL', ({ mechanisms }: { mechanisms: readonly string[] }) => {
        if (mechanisms.includes('SCRAM-SHA-256-PLUS')) this.#binding = 'offered';
      })
      .on('authenticationSASLFinal', () => {
        if (this.#binding === 'offered') this.#binding = 'done';
      });
    this.#client.on('notice', ({ file }) => {
      // The source file identifies the warning in every language.
      if (file === 'syncrep.c') this.#hasSkippedStandby = true;
    });
  }

  /** Rejects with a {@link PostgresError}. */
  static async open(target: PostgresTarget, host: PostgresHost): Promise<PostgresConnection> {
    const [first = false, second] = isSocket(host) ? [] : target.transports();
    try {
      return await PostgresConnection.#openBy(first, target, host);
    } catch (cause) {
      const error = postgresErrorOf(cause);
      if (second === undefined || !invitesOtherTransport(error)) throw error;
      return PostgresConnection.#openBy(second, target, host).catch((other: unknown) => {
        throw postgresErrorOf(other).code === 'tls' ? error : other;
      });
    }
  }

  static async #openBy(
    ssl: ConnectionOptions | false,
    target: PostgresTarget,
    address: PostgresHost,
  ): Promise<PostgresConnection> {
    const { default: pg } = await import('pg');
    const { user, database, options, applicationName, channelBinding, keepAliveMs } = target;
    const mustBind = channelBinding === 'require';
    if (mustBind && ssl === false) throw unbound();
    const password = (): string => {
      if (mustBind && connection.#binding === 'none') throw unbound();
      const given = target.password(address);
      if (given === undefined) throw new PostgresError('no-password', 'it asks for a password');
      return given;
    };
    const settings = {
      ...{ host: address.host, port: address.port, user, database, password, options },
      keepAlive: keepAliveMs !== undefined,
      keepAliveInitialDelayMillis: keepAliveMs ?? 0,
      enableChannelBinding: ssl !== false && channelBinding !== 'disable',
    };
    const connection: PostgresConnection = new PostgresConnection(
      (socket) =>
        new pg.Client({
          ...settings,
          ssl,
          application_name: applicationName,
          stream: () => socket,
        }),
    );
    try {
      await connection.#within(CONNECT_DEADLINE_MS, connection.#client.connect());
      if (mustBind && connection.#binding !== 'done') throw unbound();
      await connection.query(SESSION_SETTINGS);
      return connection;
    } catch (error) {
      connection.destroy();
      throw error;
    }
  }

  get isOpen(): boolean {
    return !this.#socket.destroyed;
  }

  /** A Unix socket has no address, and counts as the loopback. */
  get localAddress(): string {
    return this.#socket.localAddress ?? '127.0.0.1';
  }

  /** One at a time. Rejects with a {@link PostgresError}. */
  async query<Row extends QueryResultRow>(
    statement: Statement | string,
    values: unknown[] = [],
    deadlineMs = DEADLINE_MS,
  ): Promise<Row[]> {
    this.#hasSkippedStandby = false;
    const config = typeof statement === 'string' ? { text: statement } : { ...statement, values };
    const { rows } = await this.#within(deadlineMs, this.#client.query<Row>(config));
    if (this.#hasSkippedStandby)
      throw new PostgresError('not-replicated', 'the wait for the standby was cancelled');
    return rows;
  }

  /** Says goodbye, so that the server logs no broken connection, and does not wait for its answer. */
  close(): void {
    void this.#client.end().catch(() => undefined);
    this.#socket.unref();
    setTimeout(() => this.destroy(), DEADLINE_MS).unref();
  }

  destroy(): void {
    this.#socket.destroy();
  }

  /** The deadline begins again while an answer is arriving, since its size is not known beforehand. */
  #within<T>(deadlineMs: number, work: Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      let bytesRead = this.#socket.bytesRead;
      let isSettled = false;
      const judge = (): void => {
        if (isSettled) return;
        if (this.#socket.bytesRead > bytesRead) {
          bytesRead = this.#socket.bytesRead;
          timer.refresh();
          return;
        }
        reject(new PostgresError('deadline', `no answer within ${Math.round(deadlineMs)} ms`));
        this.destroy();
      };
      // If this process was busy or paused, the answer may be waiting: let the sockets be read first.
      const timer = setTimeout(() => setImmediate(judge), deadlineMs);
      void work
        .then(resolve, (cause: unknown) => reject(postgresErrorOf(cause)))
        .finally(() => {
          isSettled = true;
          clearTimeout(timer);
        });
    });
  }
}
