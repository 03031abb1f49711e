/**
 * The connections to the engine's primary. It tries each statement once, says what a failure means, and seeks
 * the primary again after every failure that leaves it in doubt.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { Limiter } from '@stormglass/core';
import { EngineFailure } from '@stormglass/runtime';
import type { QueryResultRow } from 'pg';
import type { Log } from '../log.ts';
import { DEADLINE_MS, PostgresConnection, postgresErrorOf } from './postgres-connection.ts';
import {
  findPrimary,
  type Inspection,
  type PostgresStatus,
  type Primary,
  statusOf,
} from './postgres-primary.ts';
import { DROP_STATISTICS, INSPECT, type Statement } from './postgres-sql.ts';
import type { PostgresHost, PostgresTarget } from './postgres-url.ts';

/** Statements of one lane never wait for those of another, so that no load delays a beat. */
export type Lane = 'membership' | 'write' | 'read';
const CONNECTIONS_MAX: Readonly<Record<Lane, number>> = { membership: 2, write: 2, read: 3 };

const SEARCH_PAUSE_MS = 100;
const STATUS_EVERY_MS = 2000;
const IDLE_MS = 30_000;
const TIMEOUT_FACTOR_MAX = 8;

/** Serialization failure, deadlock, lock timeout, cancelled by an administrator. */
const WITHOUT_EFFECT = new Set(['40001', '40P01', '55P03', '57014']);
/** An SQLSTATE about the statement, and not about its connection (08) or a server that stops (57P). */
const ABOUT_STATEMENT = /^(?!08|57P)[\dPX][\dA-Z]{4}$/u;
const DISK_FULL = '53100';
const TOO_MANY_CONNECTIONS = '53300';

/** The time for which one host is taken to be the primary. */
interface Session {
  readonly host: PostgresHost;
  /** The most recently used is last. */
  readonly idle: { readonly connection: PostgresConnection; readonly sinceMs: number }[];
}

class LaneState extends Limiter {
  /** Multiplies the deadline. It doubles with each miss, so that a slow server is not given up for ever. */
  timeoutFactor = 1;

  constructor(lane: Lane) {
    super(CONNECTIONS_MAX[lane]);
  }
}

export class PostgresPool {
  status: PostgresStatus;
  localAddress = '';
  readonly #target: PostgresTarget;
  readonly #log: Log;
  readonly #lanes = {
    membership: new LaneState('membership'),
    write: new LaneState('write'),
    read: new LaneState('read'),
  };
  readonly #busy = new Set<PostgresConnection>();
  readonly #timer: NodeJS.Timeout;
  #session: Session | undefined;
  #search: Promise<Session> | undefined;
  #lastFinding = '';
  #isClosed = false;

  constructor(target: PostgresTarget, primary: Primary, log: Log) {
    this.#target = target;
    this.#log = log;
    this.status = statusOf(primary.inspection);
    this.#adopt(primary);
    this.#timer = setTimeout(() => void this.#tend(), STATUS_EVERY_MS).unref();
  }

  /** Rejects with an {@link EngineFailure}. */
  async run<Row extends QueryResultRow>(
    laneName: Lane,
    statement: Statement | string,
    values: unknown[] = [],
    deadlineMs = DEADLINE_MS,
  ): Promise<Row[]> {
    if (this.#isClosed) throw new EngineFailure('no-effect', 'The database has been closed.');
    const session = this.#session ?? (await (this.#search ??= this.#seek()));
    const lane = this.#lanes[laneName];
    await lane.enter();
    let connection: PostgresConnection | undefined;
    try {
      connection = await this.#take(session);
      this.#busy.add(connection);
      const rows = await connection.query<Row>(statement, values, deadlineMs * lane.timeoutFactor);
      lane.timeoutFactor = 1;
      return rows;
    } catch (cause) {
      if (connection === undefined) throw cause;
      const { code, message } = postgresErrorOf(cause);
      const text = `The database at ${session.host.name} failed: ${message}.`;
      const isAnswer = ABOUT_STATEMENT.test(code);
      if (WITHOUT_EFFECT.has(code)) throw new EngineFailure('no-effect', text, { isAnswer });
      // A full disk under the log ends the server instead, perhaps in the middle of the commit.
      if (code === DISK_FULL && (await answers(connection))) throw new EngineFailure('full', text);
      if (code === 'deadline')
        lane.timeoutFactor = Math.min(2 * lane.timeoutFactor, TIMEOUT_FACTOR_MAX);
      this.#doubt(session, message);
      throw new EngineFailure('unknown', text, { isAnswer });
    } finally {
      if (connection !== undefined) this.#giveBack(session, connection);
      lane.leave();
    }
  }

  /** Statements in flight fail with an unknown outcome. */
  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#timer);
    this.#endSession();
    for (const connection of this.#busy) connection.destroy();
  }

  #adopt({ host, connection, inspection }: Primary): Session {
    this.status = statusOf(inspection);
    this.localAddress = connection.localAddress;
    this.#lastFinding = '';
    const session: Session = { host, idle: [] };
    if (!this.#isClosed) this.#session = session;
    this.#giveBack(session, connection);
    return session;
  }

  async #seek(): Promise<Session> {
    try {
      const primary = await findPrimary(this.#target, false);
      this.#log.info({ host: primary.host.name }, "found the database's primary");
      return this.#adopt(primary);
    } catch (cause) {
      const { message } = postgresErrorOf(cause);
      if (message !== this.#lastFinding && !this.#isClosed) this.#log.warn({}, message);
      this.#lastFinding = message;
      await delay(SEARCH_PAUSE_MS);
      throw new EngineFailure('no-effect', message);
    } finally {
      this.#search = undefined;
    }
  }

  async #take(session: Session): Promise<PostgresConnection> {
    for (let idle = session.idle.pop(); idle !== undefined; idle = session.idle.pop())
      if (idle.connection.isOpen) return idle.connection;
    const unreachable = (reason: string): EngineFailure =>
      new EngineFailure(
        'no-effect',
        `The database at ${session.host.name} is unreachable: ${reason}.`,
      );
    if (session !== this.#session) throw unreachable('an earlier statement failed');
    const connection = await PostgresConnection.open(this.#target, session.host).catch(
      (cause: unknown) => {
        const { code, message } = postgresErrorOf(cause);
        if (code !== TOO_MANY_CONNECTIONS) this.#doubt(session, message);
        throw unreachable(message);
      },
    );
    if (session === this.#session) return connection;
    connection.close();
    throw unreachable('an earlier statement failed');
  }

  #giveBack(session: Session, connection: PostgresConnection): void {
    this.#busy.delete(connection);
    if (session === this.#session) session.idle.push({ connection, sinceMs: performance.now() });
    else connection.close();
  }

  /** Statements in flight keep their own deadlines: a late beat must not undo a large save. */
  #doubt(session: Session, reason: string): void {
    if (session !== this.#session) return;
    this.#log.warn({ host: session.host.name, reason }, "lost the database's primary");
    this.#endSession();
  }

  #endSession(): void {
    for (const { connection } of this.#session?.idle.splice(0) ?? []) connection.close();
    this.#session = undefined;
  }

  async #tend(): Promise<void> {
    const idle = this.#session?.idle ?? [];
    while (idle[0] !== undefined && idle[0].sinceMs < performance.now() - IDLE_MS)
      idle.shift()?.connection.close();
    if (this.status.hasStatistics) await this.run('read', DROP_STATISTICS).catch(() => []);
    const [found] = await this.run<Inspection>('read', INSPECT).catch(() => []);
    if (found?.is_standby === false) this.status = statusOf(found);
    if (!this.#isClosed) this.#timer.refresh();
  }
}

const answers = (connection: PostgresConnection): Promise<boolean> =>
  connection.query('SELECT').then(
    () => true,
    () => false,
  );
