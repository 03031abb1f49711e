/**
 * Finds the primary among the engine's hosts, and checks that it is safe to use. The primary is the host that
 * commits a write: a deposed one still says that it is no standby, but its commits hang.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { EngineRefused } from './engine-refused.ts';
import { PostgresConnection, PostgresError, postgresErrorOf } from './postgres-connection.ts';
import {
  BACKEND,
  CONFIRM,
  CREATE_SCHEMA,
  DROP_STATISTICS,
  INSPECT,
  READ_SCHEMA,
  SCHEMA_VERSION,
  TRY_RIGHTS,
  TUNE_VACUUM,
} from './postgres-sql.ts';
import type { PostgresHost, PostgresTarget } from './postgres-url.ts';

const VERSION_MIN = 15;
/** The name of no store. */
const PROBE_STORE = '';
const CREATE_DEADLINE_MS = 10_000;
/** How long a start waits for further hosts once one has committed. */
const RIVALS_MS = 500;

export interface PostgresStatus {
  /** Such as `15.8`. */
  readonly version: string;
  /** The standbys that are connected to the primary. */
  readonly standbys: number;
  /** Whether a commit waits for a standby. */
  readonly isReplicated: boolean;
  /** The planner may have samples of keys and values. */
  readonly hasStatistics: boolean;
}

export interface Inspection {
  readonly version: string;
  readonly version_number: number;
  readonly fsync: boolean;
  readonly full_page_writes: boolean;
  readonly is_replicated: boolean;
  readonly standbys: number;
  readonly is_standby: boolean;
  readonly is_read_only: boolean;
  readonly started_at: string;
  readonly has_statistics: boolean;
  readonly has_schema: boolean;
}

export const statusOf = (found: Inspection): PostgresStatus => ({
  version: found.version,
  standbys: found.standbys,
  isReplicated: found.is_replicated,
  hasStatistics: found.has_statistics,
});

export interface Primary {
  readonly host: PostgresHost;
  readonly connection: PostgresConnection;
  readonly inspection: Inspection;
}

/** No host commits at the moment, which a failover may change. */
export class NoPrimary extends EngineRefused {}

function refuseUnsafe(
  { isDurable }: PostgresTarget,
  { name }: PostgresHost,
  found: Inspection,
): void {
  if (found.version_number < VERSION_MIN * 10_000)
    throw new EngineRefused(
      `The database at ${name} is PostgreSQL ${found.version}. Upgrade it to ${VERSION_MIN} ` +
        'or newer.',
    );
  for (const setting of ['fsync', 'full_page_writes'] as const)
    if (!found[setting] && isDurable !== true)
      throw new EngineRefused(
        `The database at ${name} runs with ${setting}=off, so a power cut can destroy ` +
          `acknowledged writes. Set ${setting}=on in its postgresql.conf and reload it, or ` +
          'ENGINE_DURABLE=yes if your provider makes commits durable by other means.',
      );
}

/**
 * Behind a pooler in transaction mode, `synchronous_commit` would be set on another connection than the one
 * that saves. Such a pooler either serves two connections by one backend, or one connection by several.
 */
async function refusePooler(
  target: PostgresTarget,
  host: PostgresHost,
  first: PostgresConnection,
): Promise<void> {
  const second = await PostgresConnection.open(target, host);
  const pids: unknown[] = [];
  try {
    for (const connection of [first, first, second, second, first, second])
      pids.push((await connection.query<{ pid: number }>(BACKEND))[0]?.pid);
  } finally {
    second.close();
  }
  const [own, , other] = pids;
  if (own !== other && pids.join() === [own, own, other, other, own, other].join()) return;
  throw new EngineRefused(
    `The database at ${host.name} is behind a pooler in transaction mode, which does not ` +
      "keep a connection's settings. Give ENGINE the database's direct address, or that of a " +
      'pooler in session mode.',
  );
}

async function refuseNewer(connection: PostgresConnection): Promise<void> {
  const [row] = await connection.query<{ schema_version: number }>(READ_SCHEMA);
  if (row !== undefined && row.schema_version > SCHEMA_VERSION)
    throw new EngineRefused(
      `The database holds the tables of a newer release (schema ${row.schema_version}; this ` +
        `release knows ${SCHEMA_VERSION}). Upgrade Stormglass on this machine.`,
    );
}

function remedyOf({ code }: PostgresError, { user, database }: PostgresTarget): string | undefined {
  const remedies = new Map([
    ['28P01', 'Correct the user and the password in ENGINE; percent-encode special characters.'],
    [
      'no-password',
      'Give it in ENGINE (postgres://user:password@host/database), in PGPASSWORD, or in the file that passfile names.',
    ],
    [
      'unbound',
      'channel_binding=require needs TLS, and a user whose password is checked by SCRAM.',
    ],
    ['28000', 'Check the user and sslmode in ENGINE, and that pg_hba.conf admits this machine.'],
    ['3D000', `Correct its name in ENGINE, or run: CREATE DATABASE "${database}" OWNER "${user}".`],
    [
      '42501',
      `Give "${user}" a database of its own (CREATE DATABASE … OWNER "${user}"), or grant it CONNECT, ` +
        'CREATE on the schema and all rights on the tables sg_*.',
    ],
    ['3F000', `Grant "${user}" USAGE and CREATE on a schema in its search_path.`],
    [
      'tls',
      'Check sslmode and sslrootcert in ENGINE, that the server has ssl=on, and that its certificate names this host.',
    ],
  ]);
  return remedies.get(code);
}

async function commitOn(connection: PostgresConnection): Promise<void> {
  try {
    await connection.query(CONFIRM, [PROBE_STORE]);
  } catch (cause) {
    const { code } = postgresErrorOf(cause);
    // Only a primary runs out of room, and it still serves reads.
    if (code === '53100') return;
    if (code !== 'deadline' && code !== '55P03') throw cause;
    throw new PostgresError(code, 'its commits hang, as when no synchronous standby is connected');
  }
}

/** A full disk must not keep a machine from starting, and a later start tries again. */
const tuneTables = (connection: PostgresConnection): Promise<unknown> =>
  connection
    .query(`${TUNE_VACUUM}; ${DROP_STATISTICS}`, [], CREATE_DEADLINE_MS)
    .catch((cause: unknown) => {
      if (postgresErrorOf(cause).code !== '53100') throw cause;
    });

async function probe(
  target: PostgresTarget,
  host: PostgresHost,
  isStart: boolean,
): Promise<Primary> {
  const connection = await PostgresConnection.open(target, host);
  try {
    const [inspection] = await connection.query<Inspection>(INSPECT);
    if (inspection?.is_standby !== false) throw new PostgresError('25006', 'it is a standby');
    if (inspection.is_read_only) throw new PostgresError('read-only', 'it is read-only');
    refuseUnsafe(target, host, inspection);
    if (isStart) await refusePooler(target, host, connection);
    // Tables that vanish under a running cluster are not made again: that would hide the loss.
    if (isStart && !inspection.has_schema)
      await connection.query(CREATE_SCHEMA, [], CREATE_DEADLINE_MS);
    await refuseNewer(connection);
    if (isStart) await connection.query(TRY_RIGHTS);
    await commitOn(connection);
    if (!isStart) return { host, connection, inspection };
    await tuneTables(connection);
    const [tuned = inspection] = await connection.query<Inspection>(INSPECT);
    return { host, connection, inspection: tuned };
  } catch (error) {
    connection.close();
    throw error;
  }
}

function refusalOf(target: PostgresTarget, causes: readonly unknown[]): EngineRefused {
  const findings: string[] = [];
  let advice =
    'Start PostgreSQL and its standby, or promote a standby, and list all its servers in ENGINE.';
  for (const [index, { name }] of target.hosts.entries()) {
    const cause = causes[index];
    if (cause instanceof EngineRefused) return cause;
    const error = postgresErrorOf(cause);
    if (error.code === 'refused') return new EngineRefused(error.message);
    if (error.code === 'read-only')
      advice =
        'Some providers set default_transaction_read_only when a disk is nearly full: make room, and turn it off.';
    const remedy = remedyOf(error, target);
    if (remedy !== undefined)
      return new EngineRefused(
        `The database at ${name} cannot be used: ${error.message}. ${remedy}`,
      );
    findings.push(`${name}: ${error.message}`);
  }
  return new NoPrimary(
    `No host of ENGINE is a primary that can commit (${findings.join('; ')}). ${advice}`,
  );
}

/** Two servers that both commit are two engines, and machines would split between them. */
async function refuseRivals(first: Primary, probes: readonly Promise<Primary>[]): Promise<void> {
  const rival = await Promise.race([
    Promise.any(
      probes.map(async (probing) => {
        const other = await probing;
        if (other.inspection.started_at === first.inspection.started_at)
          throw new Error('the same');
        return other;
      }),
    ).catch(() => undefined),
    delay(RIVALS_MS, undefined, { ref: false }),
  ]);
  if (rival === undefined) return;
  first.connection.close();
  throw new EngineRefused(
    `Both ${first.host.name} and ${rival.host.name} accept writes. List only one primary and ` +
      'its standbys in ENGINE, and stop a primary that has been replaced.',
  );
}

/** Asks all hosts concurrently. Rejects with {@link EngineRefused}. A start also creates the tables. */
export async function findPrimary(target: PostgresTarget, isStart: boolean): Promise<Primary> {
  const probes = target.hosts.map((host) => probe(target, host, isStart));
  const primary = await Promise.any(probes).catch((error: unknown) => {
    throw refusalOf(target, error instanceof AggregateError ? error.errors : []);
  });
  for (const probing of probes)
    void probing.then(
      (other) => other !== primary && other.connection.close(),
      () => undefined,
    );
  if (isStart) await refuseRivals(primary, probes);
  return primary;
}
