/**
 * A counter as a row of PostgreSQL, behind Fastify: one prepared statement a call, which is answered once it
 * is on disk. It has no isolation and no trace.
 */
import { tmpdir } from 'node:os';
import { Limiter, must } from '@stormglass/core';
import { LocalPostgres } from '@stormglass/node';
import { findPostgres, POSTGRES_ADVICE } from '../../launch/find-postgres.mjs';
import { addJsonRoute, listen } from './serve.ts';

/** The default of `pg`'s pool. */
const CONNECTIONS = 10;
const STATEMENT_MS_MAX = 60_000;
const VISIT = {
  name: 'visit',
  text:
    'INSERT INTO visits VALUES ($1, 1) ' +
    'ON CONFLICT (name) DO UPDATE SET count = visits.count + 1 RETURNING count',
};

const programs = findPostgres();
if (programs.length === 0) throw new Error(POSTGRES_ADVICE);
const folder = process.env['DATA_DIR'] ?? tmpdir();
const postgres = await LocalPostgres.start({ folder, programs, isDisposable: true });
await postgres.query('CREATE TABLE visits (name text PRIMARY KEY, count integer)');
const idle = await Promise.all(Array.from({ length: CONNECTIONS }, () => postgres.connect()));
const turns = new Limiter(CONNECTIONS);

async function visit({ name }: { readonly name: string }): Promise<number | undefined> {
  await turns.enter();
  const connection = must(idle.pop(), 'each turn has a connection');
  try {
    const [row] = await connection.query<{ count: number }>(VISIT, [name], STATEMENT_MS_MAX);
    return row?.count;
  } finally {
    idle.push(connection);
    turns.leave();
  }
}

addJsonRoute({ path: '/api/v1/functions/visit/invocations', handle: visit });
await listen(() => postgres.stop());
