/**
 * The program behind `stormglass cluster …`. The launcher has read the command line: it passes the verb and its
 * argument, and for `local` the arguments with which Node runs a machine. `STORMGLASS_POSTGRES` has the folders of
 * PostgreSQL's programs.
 */
import { once } from 'node:events';
import { delimiter } from 'node:path';
import { EngineRefused, openPostgresEngine } from '@stormglass/node';
import { StoreRefusal } from '@stormglass/runtime';
import { pino } from 'pino';
import { CommandFailed } from '../command-failed.ts';
import { consoleReport } from '../progress-line.ts';
import { CannotStart } from '../../config/cannot-start.ts';
import { type Config, readConfig } from '../../config/config.ts';
import { exportFolder } from './cluster-export.ts';
import { importFolder } from './cluster-import.ts';
import { withEngine } from './command-engine.ts';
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

async function interruption(): Promise<never> {
  if (!stopping.signal.aborted) await once(stopping.signal, 'abort');
  throw new CommandFailed(`The ${verb} was interrupted. Run it again to finish it.`);
}

function explained(error: unknown): never {
  if (error instanceof StoreRefusal || (error instanceof Error && 'code' in error))
    throw new CommandFailed(`The ${verb} failed: ${error.message}`);
  throw error;
}

const transfer = (config: Config): Promise<void> =>
  withEngine(config, programs, async ({ url }) => {
    const engine = await openPostgresEngine(url, {
      log: pino({ level: 'warn' }),
      isDurable: config.engine?.isDurable,
    });
    const options = { engine, dataDir: argument, report: consoleReport };
    const storageNodes = process.env['STORAGE_NODES']?.trim() ? config.storageNodes : undefined;
    const work =
      verb === 'import' ? importFolder({ ...options, storageNodes }) : exportFolder(options);
    try {
      await Promise.race([work, interruption()]).catch(explained);
    } finally {
      await engine.close();
    }
  });

async function run(): Promise<void> {
  const isTransfer = verb === 'import' || verb === 'export';
  // Where a server would listen does not matter to a transfer.
  const read = readConfig(isTransfer ? { ...process.env, HOST: undefined } : process.env);
  if (!read.ok) throw new CommandFailed(read.message);
  const { config } = read;
  if (isTransfer) return transfer(config);
  if (verb !== 'local') throw new CommandFailed(`There is no command "cluster ${verb}".`);
  const [count = 1, countMax] = argument.split('-').map(Number);
  const machines = { count, countMax, arguments: machineArguments, env: process.env };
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
