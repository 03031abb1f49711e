/**
 * Real PostgreSQL servers in a temporary folder: one alone, or a primary with standbys, one of which each
 * commit waits for.
 */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LocalPostgres } from '../../packages/node/src/stores/local-postgres.ts';
import { findPostgres, POSTGRES_ADVICE } from '../../tools/launch/find-postgres.mjs';
import { reservePort } from '../../tools/bench/harness/reserve-port.ts';
import { HANG_MS, waitUntil } from '../drivers/server-process.ts';

const programs = findPostgres();

/** The arguments of `test.skip`. */
export const withoutPostgres = [programs.length === 0, POSTGRES_ADVICE] as const;

const REPLICATED = {
  synchronous_standby_names: 'ANY 1 (*)',
  wal_keep_size: '256MB',
  wal_retrieve_retry_interval: '100ms',
};

async function follow(standby: LocalPostgres, primary: LocalPostgres | undefined): Promise<void> {
  await standby.query(`ALTER SYSTEM SET primary_conninfo = '${primary?.url() ?? ''}'`);
  await standby.query('SELECT pg_reload_conf()');
}

export class TestEngine {
  primary: LocalPostgres;
  #servers: readonly LocalPostgres[];
  readonly folder: string;
  #replaced = 0;
  #databases = 0;

  private constructor(folder: string, primary: LocalPostgres, standbys: readonly LocalPostgres[]) {
    this.folder = folder;
    this.primary = primary;
    // The primary comes last, so that a client has to look for it.
    this.#servers = [...standbys, primary];
  }

  get servers(): readonly LocalPostgres[] {
    return this.#servers;
  }

  static async start({ standbys = 0 } = {}): Promise<TestEngine> {
    const folder = await mkdtemp(join(tmpdir(), 'stormglass-engine-'));
    const start = async (number: number, more: { standbyOf?: LocalPostgres }) =>
      LocalPostgres.start({
        folder: join(folder, String(number)),
        programs,
        port: await reservePort(),
        isDisposable: true,
        settings: standbys > 0 ? REPLICATED : {},
        ...more,
      });
    const primary = await start(0, {});
    const others = Array.from({ length: standbys }, (_, at) =>
      start(at + 1, { standbyOf: primary }),
    );
    return new TestEngine(folder, primary, await Promise.all(others));
  }

  /** Returns the `ENGINE` of a new database, which names all servers. It is empty, or a copy of an unused one. */
  async newDatabase(original?: string): Promise<string> {
    this.#databases += 1;
    const name = `cluster_${this.#databases}`;
    const template = original?.match(/cluster_\d+/u)?.[0] ?? 'DEFAULT';
    await this.primary.query(`CREATE DATABASE ${name} TEMPLATE ${template}`);
    return this.primary.url(name, this.servers.map(({ port }) => `127.0.0.1:${port}`).join(','));
  }

  /**
   * Does what a failover manager does: promotes the standby that has received most, and points the others
   * at it.
   */
  async promote(): Promise<void> {
    const standbys = this.servers.filter((server) => server !== this.primary && server.isRunning);
    const received = await Promise.all(
      standbys.map(async (server) => {
        await follow(server, undefined);
        await waitUntil('a standby has stopped receiving', HANG_MS, async () => {
          return (await server.query('SELECT FROM pg_stat_wal_receiver')).length === 0;
        });
        const [row] = await server.query(`SELECT pg_last_wal_receive_lsn() - '0/0' AS bytes`);
        return { server, bytes: Number(row?.['bytes']) };
      }),
    );
    const [best, ...others] = received.toSorted((a, b) => b.bytes - a.bytes);
    if (best === undefined) throw new Error('No standby is left to promote.');
    await best.server.query('SELECT pg_promote()');
    this.primary = best.server;
    await Promise.all(others.map(({ server }) => follow(server, best.server)));
  }

  /** Makes a server that has ended a new standby of the primary, on the same port. */
  async replace(ended: LocalPostgres): Promise<void> {
    this.#replaced += 1;
    const standby = await LocalPostgres.start({
      folder: join(this.folder, `replacement-${this.#replaced}`),
      programs,
      port: ended.port,
      isDisposable: true,
      settings: REPLICATED,
      standbyOf: this.primary,
    });
    this.#servers = this.#servers.map((server) => (server === ended ? standby : server));
  }

  async dispose(): Promise<void> {
    await Promise.all(this.servers.map((server) => server.stop('SIGQUIT')));
    await rm(this.folder, { recursive: true, force: true, maxRetries: 5 });
  }
}
