import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inspect } from 'node:util';
import type { Batch } from '@stormglass/runtime';
import { describeEngineContract } from '@stormglass/runtime/testkit';
import {
  afterAll,
  beforeAll,
  beforeEach,
  describe,
  expect,
  onTestFinished,
  test,
  vi,
} from 'vitest';
import { findPostgres } from '../../../../tools/launch/find-postgres.mjs';
import { freePort } from '../free-port.ts';
import { SILENT_LOG } from '../log.ts';
import { EngineRefused } from './engine-refused.ts';
import { LocalPostgres } from './local-postgres.ts';
import { PostgresConnection } from './postgres-connection.ts';
import { openPostgresEngine, type PostgresEngine } from './postgres-engine.ts';

const programs = findPostgres();

/** Private to its owner, so that as root the servers' user cannot enter it. */
let folder: string;
let postgres: LocalPostgres;
let schemas = 0;

const start = (name: string, more: { standbyOf?: LocalPostgres } = {}): Promise<LocalPostgres> =>
  LocalPostgres.start({ folder: join(folder, name), programs, isDisposable: true, ...more });

/** A schema is an empty engine too, and far quicker to make than a database. */
async function emptyEngine(hosts?: string): Promise<{ url: string; schema: string }> {
  schemas += 1;
  const schema = `engine_${schemas}`;
  await postgres.query(`CREATE SCHEMA ${schema}`);
  return { url: `${postgres.url('postgres', hosts)}?options=-csearch_path%3D${schema}`, schema };
}

async function open(url: string): Promise<PostgresEngine> {
  const engine = await openPostgresEngine(url, { log: SILENT_LOG, waitMs: 0 });
  onTestFinished(() => engine.close());
  return engine;
}

async function openInTerm(url: string): Promise<PostgresEngine> {
  const engine = await open(url);
  const moved = [{ store: 's1', term: 1 }];
  await engine.change({ epoch: 0, state: '', ended: [], joined: [], moved });
  return engine;
}

const batchOf = (batch: number, keys: readonly string[], removed: string[] = []): Batch => ({
  store: 's1',
  term: 1,
  batch,
  entries: keys.map((key) => ({ key, bytes: Uint8Array.of(batch) })),
  removed,
});

async function refusalOf(url: string): Promise<string> {
  const error: unknown = await open(url).catch((cause: unknown) => cause);
  expect(error).toBeInstanceOf(EngineRefused);
  expect(inspect(error, { depth: null, showHidden: true })).not.toContain(postgres.password);
  return String(error);
}

async function configure(server: LocalPostgres, name: string, value: string): Promise<void> {
  await server.query(`ALTER SYSTEM SET ${name} = '${value}'`);
  await server.query('SELECT pg_reload_conf()');
  await expect.poll(() => server.query(`SHOW ${name}`)).toEqual([{ [name]: value }]);
}

/** Until the result is called. On a disk that other tests keep busy, a commit can miss the usual deadline. */
function extendDeadlines(): () => void {
  const { prototype } = PostgresConnection;
  const query = Reflect.get(prototype, 'query');
  const spy = vi.spyOn(prototype, 'query').mockImplementation(function (statement, values) {
    return query.call(this, statement, values, 60_000);
  });
  return () => spy.mockRestore();
}

describe.skipIf(programs.length === 0)('on PostgreSQL', () => {
  let restoreDeadlines: () => void;
  beforeEach(() => (restoreDeadlines = extendDeadlines()));
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'stormglass-postgres-'));
    postgres = await start('first');
  });
  afterAll(async () => {
    await postgres.stop('SIGQUIT');
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  });

  describeEngineContract('PostgreSQL', async () => {
    const engine = await openPostgresEngine((await emptyEngine()).url, { log: SILENT_LOG });
    return { engine, dispose: engine.close };
  });

  test('machines that start together make the tables once', async () => {
    const { url, schema } = await emptyEngine();
    const engines = await Promise.all([url, url, url, url].map(open));
    for (const engine of engines) expect(await engine.view()).toMatchObject({ epoch: 0 });
    expect(engines[0]?.localAddress()).toBe('127.0.0.1');
    const tuned = `SELECT FROM pg_class WHERE relnamespace = '${schema}'::regnamespace AND reloptions::text LIKE '%autovacuum%'`;
    expect(await postgres.query(tuned)).toHaveLength(4);
  });

  test('keys that differ only beyond an index entry are scanned in order, page by page', async () => {
    const engine = await openInTerm((await emptyEngine()).url);
    const long = '語'.repeat(1990);
    const keys = [
      '語',
      ...['', '\0', 'a', 'b', 'c', '\uD800', '\uFFFF'].map((end) => long + end),
      '誟',
    ];
    await engine.save([batchOf(1, [...keys, `${long}gone`].toReversed())]);
    await engine.save([batchOf(2, [], [`${long}gone`])]);
    const found: string[] = [];
    for (const _ of keys) {
      const { entries } = await engine.scan('s1', { prefix: '', after: found.at(-1), limit: 2 });
      found.push(...entries.map(({ key }) => key));
    }
    expect(found).toEqual(keys);
    expect((await engine.count('s1', `${long}b`)).keys).toBe(1);
  });

  test('a start asks for no lock behind a long reader, and drops the statistics after it', async () => {
    const { url, schema } = await emptyEngine();
    await (await open(url)).close();
    await postgres.query(`ALTER TABLE ${schema}.sg_records ALTER value SET STATISTICS -1`);
    const reader = await postgres.connect();
    onTestFinished(() => reader.close());
    await reader.query(`BEGIN; SELECT FROM ${schema}.sg_records`);
    // Any wait for a lock would now be reported as a cancelled statement, and fail the start.
    const engine = await open(`${url}%20-cstatement_timeout%3D1000`);
    expect(engine.status().hasStatistics).toBe(true);
    await reader.query('COMMIT');
    await expect.poll(() => engine.status().hasStatistics).toBe(false);
  });

  test('a full disk is a refusal without effect, and the engine continues', async () => {
    const { url, schema } = await emptyEngine();
    const engine = await openInTerm(url);
    await postgres.query(`
      CREATE FUNCTION ${schema}.no_room() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE disk_full; END';
      CREATE TRIGGER no_room AFTER INSERT ON ${schema}.sg_records
        FOR EACH ROW EXECUTE FUNCTION ${schema}.no_room()`);
    await expect(engine.save([batchOf(1, ['a'])])).rejects.toMatchObject({ outcome: 'full' });
    expect(await engine.confirm('s1')).toEqual({ term: 1, batch: 0 });
  });

  describe('a start is refused with the remedy', () => {
    test('for a wrong password, none, or an unknown database', async () => {
      const { password } = postgres;
      const wrong = postgres.url().replace(password, `${password}x`);
      expect(await refusalOf(wrong)).toMatch(/password authentication failed.*Correct the user/u);
      expect(await refusalOf(postgres.url().replace(password, ''))).toContain(
        'asks for a password',
      );
      expect(await refusalOf(postgres.url('nowhere'))).toContain('CREATE DATABASE "nowhere"');
    });

    test('if no host answers, and not if one of them does', async () => {
      const dead = `127.0.0.1:${await freePort()}`;
      expect(await refusalOf(postgres.url('postgres', dead))).toMatch(
        /No host.*ECONNREFUSED.*Start PostgreSQL/u,
      );
      const { url } = await emptyEngine(
        `${dead},127.0.0.1:${postgres.port},localhost:${postgres.port}`,
      );
      expect((await open(url)).status()).toMatchObject({ standbys: 0, isReplicated: false });
    });

    test.each(['fsync', 'full_page_writes'])('for %s=off', async (setting) => {
      await configure(postgres, setting, 'off');
      onTestFinished(() => configure(postgres, setting, 'on'));
      expect(await refusalOf(postgres.url())).toContain(`Set ${setting}=on`);
      await (
        await openPostgresEngine(postgres.url(), { log: SILENT_LOG, isDurable: true })
      ).close();
    });

    test('for a database that has been made read-only, which a running machine names too', async () => {
      const { url } = await emptyEngine();
      const engine = await openInTerm(url);
      await configure(postgres, 'default_transaction_read_only', 'on');
      onTestFinished(() => configure(postgres, 'default_transaction_read_only', 'off'));
      const cause = /it is read-only.*make room/u;
      expect(await refusalOf(url)).toMatch(cause);
      await expect.poll(() => engine.confirm('s1').catch(String)).toMatch(cause);
    });

    test.each([
      ['serves all connections', '1'],
      ['changes with each statement', "nextval(''pids'')::int"],
    ])('for a pooler whose backend %s', async (_case, pid) => {
      const { url, schema } = await emptyEngine();
      await postgres.query(`CREATE SEQUENCE ${schema}.pids;
        CREATE FUNCTION ${schema}.pg_backend_pid() RETURNS int LANGUAGE plpgsql AS 'BEGIN RETURN ${pid}; END'`);
      expect(await refusalOf(`${url},pg_catalog`)).toContain('pooler in transaction mode');
    });

    test("for a newer release's tables", async () => {
      const { url, schema } = await emptyEngine();
      await open(url);
      await postgres.query(`UPDATE ${schema}.sg_cluster SET schema_version = schema_version + 1`);
      expect(await refusalOf(url)).toContain('Upgrade Stormglass');
    });

    test('without the rights to make the tables, or to write them', async () => {
      const { url, schema } = await emptyEngine();
      await postgres.query(`
        CREATE ROLE guest LOGIN PASSWORD '${postgres.password}'; GRANT USAGE ON SCHEMA ${schema} TO guest`);
      const asGuest = `${url}&user=guest`;
      expect(await refusalOf(asGuest)).toMatch(/permission denied.*OWNER "guest"/u);
      await open(url);
      await postgres.query(
        `GRANT SELECT, INSERT, UPDATE ON ALL TABLES IN SCHEMA ${schema} TO guest`,
      );
      expect(await refusalOf(asGuest)).toContain('all rights on the tables');
      await postgres.query(`GRANT DELETE ON ALL TABLES IN SCHEMA ${schema} TO guest`);
      expect(await (await openInTerm(asGuest)).save([batchOf(1, ['a'])])).toEqual([true]);
    });
  });

  test('sslmode decides on TLS, and on what is checked', async () => {
    const certify = (name: string): string => {
      const [key, certificate] = [join(folder, `${name}.key`), join(folder, `${name}.crt`)];
      const request =
        'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=localhost';
      execFileSync('openssl', [...request.split(' '), '-keyout', key, '-out', certificate], {
        stdio: 'pipe',
      });
      return certificate;
    };
    const [own, other] = [certify('server'), certify('other')];
    const urlOf = (query: string, host = '127.0.0.1'): string =>
      `${postgres.url('postgres', `${host}:${postgres.port}`)}?${query}`;
    let opened = 0;
    const isEncrypted = async (query: string, host?: string): Promise<unknown> => {
      opened += 1;
      await open(urlOf(`${query}&application_name=tls${opened}`, host));
      const [row] = await postgres.query(`
        SELECT ssl FROM pg_stat_ssl JOIN pg_stat_activity USING (pid) WHERE application_name = 'tls${opened}'`);
      return row?.['ssl'];
    };
    /** The server writes the file, so that it belongs to the server's user. */
    const install = (name: string, text: string): Promise<unknown> =>
      postgres.query(`
        COPY (SELECT unnest(string_to_array('${text}', E'\\n'))) TO PROGRAM 'cat > ${name}; chmod 600 ${name}'`);

    expect(await isEncrypted('sslmode=prefer')).toBe(false);
    expect(await refusalOf(urlOf('sslmode=require'))).toContain('ssl=on');
    expect(await refusalOf(urlOf('channel_binding=require'))).toContain('needs TLS');
    for (const name of ['server.key', 'server.crt'])
      await install(name, readFileSync(join(folder, name), 'utf8'));
    await configure(postgres, 'ssl', 'on');
    onTestFinished(() => configure(postgres, 'ssl', 'off'));

    for (const mode of ['disable', 'allow'])
      expect(await isEncrypted(`sslmode=${mode}`)).toBe(false);
    for (const query of [
      '',
      'sslmode=require',
      'channel_binding=require',
      `sslmode=verify-ca&sslrootcert=${own}`,
    ])
      expect(await isEncrypted(query), query).toBe(true);
    expect(await isEncrypted(`sslmode=verify-full&sslrootcert=${own}`, 'localhost')).toBe(true);
    for (const query of [
      `sslmode=verify-full&sslrootcert=${own}`,
      `sslmode=verify-ca&sslrootcert=${other}`,
      `sslmode=require&sslrootcert=${other}`,
      'sslrootcert=system',
    ])
      expect(await refusalOf(urlOf(query)), query).toContain('Check sslmode and sslrootcert');

    await postgres.query(`CREATE ROLE strict SUPERUSER LOGIN PASSWORD '${postgres.password}'`);
    const rules = ['hostnossl all strict all reject', 'host all,replication all all scram-sha-256'];
    await install('pg_hba.conf', rules.join('\n'));
    await postgres.query('SELECT pg_reload_conf()');
    await expect
      .poll(() => refusalOf(urlOf('sslmode=disable&user=strict')))
      .toContain('pg_hba.conf admits');
    expect(await isEncrypted('sslmode=allow&user=strict')).toBe(true);
  });

  test('a write that no standby has is never acknowledged, and the engine follows a failover', async () => {
    const standby = await start('second', { standbyOf: postgres });
    onTestFinished(() => standby.stop('SIGQUIT'));
    const hosts = `127.0.0.1:${standby.port},127.0.0.1:${postgres.port}`;
    const { url } = await emptyEngine(hosts);
    expect(await refusalOf(standby.url())).toMatch(/it is a standby.*promote/u);
    await configure(postgres, 'synchronous_standby_names', '*');
    const engine = await openInTerm(url);
    expect(engine.status()).toMatchObject({ standbys: 1, isReplicated: true });
    expect(await engine.save([batchOf(1, ['a'])])).toEqual([true]);

    await standby.query('SELECT pg_promote()');
    const deposed = engine.save([batchOf(2, ['b'])]).catch((error: unknown) => error);
    // PostgreSQL reports success to a client whose wait for the standby is cancelled.
    const cancel = `SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'`;
    await expect.poll(() => postgres.query(cancel)).toHaveLength(1);
    expect(await deposed).toMatchObject({
      outcome: 'unknown',
      message: expect.stringContaining('cancelled'),
    });

    // The deposed primary still runs, and has batch 2.
    expect(await engine.confirm('s1')).toEqual({ term: 1, batch: 1 });
    expect(await engine.save([batchOf(2, ['b'])])).toEqual([true]);
    expect(engine.status()).toMatchObject({ standbys: 0, isReplicated: false });
    restoreDeadlines();
    expect(await refusalOf(postgres.url())).toContain('its commits hang');
    await configure(postgres, 'synchronous_standby_names', '');
    // A start notices only a rival that answers within half a second of the first primary.
    await expect.poll(() => refusalOf(url)).toMatch(/Both .* accept writes/u);
  });
});
