/**
 * The program behind `stormglass cluster …`. The launcher has read the command line: it passes the verb and its
 * argument, and for `local` the arguments with which Node runs a machine. `STORMGLASS_POSTGRES` has the folders of
 * PostgreSQL's programs.
 */
import { delimiter } from 'node:path';
import { EngineRefused } from '@stormglass/node';
import { CommandFailed } from '../commands/command-failed.ts';
import { CannotStart } from '../config/cannot-start.ts';
import { readConfig } from '../config/config.ts';
import { runLocalCluster } from './local-cluster.ts';

const OWNER_ONLY_UMASK = 0o077;
const [verb = '', argument = '', ...machineArguments] = process.argv.slice(2);
const programs = (process.env['STORMGLASS_POSTGRES'] ?? '').split(delimiter).filter(Boolean);

const stopping = new AbortController();
for (const event of ['SIGINT', 'SIGTERM', 'SIGHUP', 'disconnect'])
  process.on(event, () => stopping.abort());
// A reader of the output that has gone, such as `head`, must not end the work.
for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined);
process.umask(OWNER_ONLY_UMASK);

async function run(): Promise<void> {
  const read = readConfig(process.env);
  if (!read.ok) throw new CommandFailed(read.message);
  const { config } = read;
  if (verb !== 'local') throw new CommandFailed(`There is no command "cluster ${verb}".`);
  const machines = { count: Number(argument), arguments: machineArguments, env: process.env };
  await runLocalCluster({ config, programs, machines, stopping: stopping.signal });
}

try {
  await run();
  process.exit(0);
} catch (error) {
  const isExplained = [CommandFailed, CannotStart, EngineRefused].some(
    (kind) => error instanceof kind,
  );
  if (!(isExplained && error instanceof Error)) throw error;
  console.error(error.message);
  process.exit(1);
}
