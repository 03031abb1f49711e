/**
 * A PostgreSQL of one's own in a folder, for `cluster local` and for tests. It listens on loopback, asks for a
 * password, and ends with the process that started it.
 */
import type { ChildProcess } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Writable } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';
import { freePort } from '../free-port.ts';
import { EngineRefused } from './engine-refused.ts';
import { PostgresConnection, postgresErrorOf } from './postgres-connection.ts';
import { PostgresFolder } from './postgres-folder.ts';
import { parsePostgresUrl } from './postgres-url.ts';

export interface LocalPostgresOptions {
  /** Created if it is missing. Data that it holds is used. */
  readonly folder: string;
  /** Folders with PostgreSQL's programs, the preferred one first. */
  readonly programs: readonly string[];
  /** Default: a free one. */
  readonly port?: number;
  /** As in postgresql.conf. */
  readonly settings?: Readonly<Record<string, string>>;
  /** A new folder becomes a standby of this server. */
  readonly standbyOf?: LocalPostgres;
  /** Skips the flush of a new folder, which only a power cut would show. */
  readonly isDisposable?: boolean;
}

const USER = 'stormglass';
const HOST = '127.0.0.1';
const START_MS_MAX = 120_000;
/** How long a start waits for an earlier server in the folder to end. */
const LOCKED_MS_MAX = 10_000;
const POLL_MS = 20;
const STATEMENT_MS_MAX = 60_000;

const SETTINGS = {
  listen_addresses: HOST,
  unix_socket_directories: '',
  // The default lies in /dev/shm, where a crash would leave it.
  dynamic_shared_memory_type: 'mmap',
};

/** Becomes the server, beside a subshell that shuts it down once nobody holds standard input open. */
const WITH_LIFELINE =
  'exec 4<&0; (read -r _ <&4; kill -CONT $$; kill -INT $$; exit 0) >/dev/null 2>&1 & exec "$@" </dev/null 4<&-';

async function initialize(folder: PostgresFolder, options: LocalPostgresOptions): Promise<void> {
  const { standbyOf, isDisposable = false } = options;
  const password = standbyOf?.password ?? randomBytes(16).toString('hex');
  // An interrupted first start leaves nothing that looks complete.
  rmSync(join(folder.path, 'data.new'), { recursive: true, force: true });
  folder.write('password', password);
  const common = ['-D', folder.makeFolder('data.new'), ...(isDisposable ? ['--no-sync'] : [])];
  if (standbyOf === undefined) {
    const access = ['-U', USER, '-A', 'scram-sha-256', `--pwfile=${folder.seen('password')}`];
    await folder.run('initdb', [...common, ...access, '-E', 'UTF8', '--locale=C']);
  } else {
    const source = ['-h', HOST, '-p', String(standbyOf.port), '-U', USER];
    await folder.run('pg_basebackup', [...common, ...source, '-R', '-c', 'fast'], password);
  }
  renameSync(join(folder.path, 'data.new'), join(folder.path, 'data'));
}

export class LocalPostgres {
  readonly port: number;
  readonly password: string;
  readonly #folder: PostgresFolder;
  readonly #settings: Readonly<Record<string, string>>;
  #server: ChildProcess | undefined;
  #ended: Promise<unknown> = Promise.resolve();

  private constructor(folder: PostgresFolder, port: number, options: LocalPostgresOptions) {
    this.port = port;
    this.password = readFileSync(join(folder.path, 'password'), 'utf8').trim();
    this.#folder = folder;
    this.#settings = { ...SETTINGS, port: String(port), ...options.settings };
  }

  /** Rejects with {@link EngineRefused}. */
  static async start(options: LocalPostgresOptions): Promise<LocalPostgres> {
    try {
      const folder = new PostgresFolder(options.folder, options.programs);
      if (!existsSync(join(folder.path, 'data'))) await initialize(folder, options);
      const postgres = new LocalPostgres(folder, options.port ?? (await freePort()), options);
      await postgres.start();
      return postgres;
    } catch (error) {
      if (!(error instanceof Error && 'syscall' in error)) throw error;
      throw new EngineRefused(
        `PostgreSQL cannot be started in ${options.folder} (${error.message}). ` +
          'Run the command as the user who made that folder, or set DATA_DIR to another one.',
      );
    }
  }

  /** The value of `ENGINE`, with the password. The user is a superuser. */
  url(database = 'postgres', hosts = `${HOST}:${this.port}`): string {
    return `postgres://${USER}:${this.password}@${hosts}/${database}`;
  }

  get logFile(): string {
    return join(this.#folder.path, 'postgres.log');
  }

  get isRunning(): boolean {
    return this.#server !== undefined;
  }

  /** Settles when the running server has ended, for whatever reason. */
  get ended(): Promise<unknown> {
    return this.#ended;
  }

  /**
   * If this process is killed, the server stays until the child processes that inherited this stream have
   * ended.
   */
  get lifeline(): Writable | undefined {
    return this.#server?.stdin ?? undefined;
  }

  /** Starts the server again, on the same port. Resolves when it answers. */
  async start(): Promise<void> {
    const startedMs = performance.now();
    this.#spawn();
    while (!(await this.#answers())) {
      const waitedMs = performance.now() - startedMs;
      if (this.isRunning && waitedMs < START_MS_MAX) continue;
      await this.stop('SIGQUIT');
      const said = readFileSync(this.logFile, 'utf8').trim().split('\n').slice(-5).join('\n');
      if (!/postmaster\.pid|shared memory block/u.test(said) || waitedMs > LOCKED_MS_MAX)
        throw new EngineRefused(
          `PostgreSQL did not start in ${this.#folder.path}. Fix the error below, or set DATA_DIR to another folder:\n${said}`,
        );
      await delay(10 * POLL_MS);
      this.#spawn();
    }
  }

  connect(database?: string): Promise<PostgresConnection> {
    const target = parsePostgresUrl(`${this.url(database)}?sslmode=disable`);
    const host = { host: HOST, port: this.port, name: `${HOST}:${this.port}` };
    return PostgresConnection.open(target, host);
  }

  /** Runs one statement on a connection of its own. */
  async query(text: string, database?: string): Promise<Record<string, unknown>[]> {
    const connection = await this.connect(database);
    try {
      return await connection.query(text, [], STATEMENT_MS_MAX);
    } finally {
      connection.close();
    }
  }

  /**
   * SIGINT shuts down in order, SIGQUIT immediately, and SIGKILL is a crash. Resolves when the server has
   * ended.
   */
  async stop(signal: 'SIGINT' | 'SIGQUIT' | 'SIGKILL' = 'SIGINT'): Promise<void> {
    this.#server?.kill(signal);
    await this.#ended;
  }

  #spawn(): void {
    const settings = Object.entries(this.#settings).map(([name, value]) => `--${name}=${value}`);
    const command = [
      this.#folder.program('postgres'),
      '-D',
      this.#folder.seen('data'),
      ...settings,
    ];
    writeFileSync(this.logFile, '', { mode: 0o600 });
    const server = this.#folder.spawn(
      '/bin/sh',
      ['-c', WITH_LIFELINE, 'sh', ...command],
      this.logFile,
    );
    this.#server = server;
    this.#ended = new Promise((resolve) => {
      server.once('exit', resolve).once('error', resolve);
    }).then(() => (this.#server = undefined));
  }

  async #answers(): Promise<boolean> {
    await delay(POLL_MS);
    return this.query('SELECT').then(
      () => true,
      // A wrong password is an answer, and the engine's client will name it.
      (error: unknown) => postgresErrorOf(error).code.startsWith('28'),
    );
  }
}
