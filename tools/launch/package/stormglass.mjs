#!/usr/bin/env node
// `stormglass`: the command of the installed package. Its first start builds a copy of the package in the
// user's cache folder, and every start runs the server from there. Those of apps/cli need no such copy,
// except `races`; `new` and `init` need only the test kit. An installed, writable checkout runs in place.
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { runBackupCommand } from '../backup-command.mjs';
import { endTogether } from '../child-process.mjs';
import { runClusterCommand } from '../cluster-command.mjs';
import { launchServer } from '../launch-server.mjs';
import { runLessonCommand } from '../lesson-command.mjs';
import { requirePlatform } from '../platform.mjs';
import { runRaceSearch } from '../races-command.mjs';
import { ensureToolchain, projectRoot } from '../toolchain.mjs';
import {
  BUILT_SERVER,
  ensureBothBuilt,
  ensureLabBuilt,
  ensureStartable,
  ensureStudioBuilt,
  runsInPlace,
} from '../workspace.mjs';
import { cacheFolder, ensureCopy } from './cached-copy.mjs';
import { ensureCommandLibraries } from './command-libraries.mjs';
import { EXIT_CODES } from '../../../apps/cli/src/base/command-failure.mjs';
import { findCommand } from '../../../apps/cli/src/commands/command-call.mjs';
import {
  clusterUsage,
  readBackupCommandLine,
  readClusterCommandLine,
  readCommandLine,
  USAGE,
} from './command-line.mjs';
import { manifest } from './package-files.mjs';

/**
 * The folder from which a command runs. A checkout would need a new copy after each change.
 *
 * @param {NodeJS.WriteStream} progress takes the output of a first start
 */
async function runnableRoot(progress) {
  if (!runsInPlace()) return ensureCopy(progress).catch(endIfUnwritable);
  await ensureToolchain();
  await ensureStartable();
  return projectRoot;
}

/** Resolves to the server's module. A copy was built when it was installed. */
const builtServer = async () => (runsInPlace() ? ensureBothBuilt() : BUILT_SERVER);

/** @param {readonly string[]} args */
async function lesson(args) {
  requirePlatform();
  endTogether({ withParent: false });
  const env = { ...process.env, INIT_CWD: process.cwd(), STORMGLASS_STARTED_BY: 'command' };
  // Progress goes to stderr, because programs read what `grade` prints.
  globalThis.console = new console.Console(process.stderr);
  const root = await runnableRoot(process.stderr);
  if (args.includes('pack') && runsInPlace()) await ensureStudioBuilt();
  return runLessonCommand(root, args, env);
}

/** @param {string} request */
async function searchRaces(request) {
  // An installation that fails exits with 1, which for this command would mean a race.
  const endAsUnplayable = () => void (process.exitCode === 1 && (process.exitCode = 2));
  process.on('exit', endAsUnplayable);
  requirePlatform();
  endTogether({ withParent: process.env['npm_config_user_agent'] !== undefined });
  const root = (await ensureLabBuilt())
    ? projectRoot
    : await ensureCopy(process.stderr).catch(endIfUnwritable);
  process.off('exit', endAsUnplayable);
  return runRaceSearch(root, join(cacheFolder(), 'packages'), request);
}

/** @returns {Promise<typeof import('../../../apps/cli/src/commands/run-command.mjs')>} */
async function loadCommands() {
  const hasLibraries = await ensureCommandLibraries().catch((/** @type {Error} */ { message }) => {
    console.error(message);
    return process.exit(EXIT_CODES.unreachable);
  });
  const root = hasLibraries ? projectRoot : await ensureCopy(process.stderr).catch(endIfUnwritable);
  return import(pathToFileURL(join(root, 'apps/cli/src/commands/run-command.mjs')).href);
}

/** @param {string[]} args */
function read(args) {
  if (args[0] === 'cluster') {
    const usage = clusterUsage('stormglass cluster', './stormglass-data');
    return { command: readClusterCommandLine(args.slice(1), process.env), usage };
  }
  const isOfBackups = args[0] === 'backup' || args[0] === 'restore';
  const command = (isOfBackups ? readBackupCommandLine : readCommandLine)(args, process.env);
  return { command, usage: USAGE };
}

async function main() {
  const found = findCommand(process.argv.slice(2));
  if (found !== undefined) {
    const { runCommand } = await loadCommands();
    return runCommand(found.name, found.args, searchRaces);
  }
  if (process.argv[2] === 'lesson') return lesson(process.argv.slice(3));
  const { command, usage } = read(process.argv.slice(2));
  if (command.kind === 'usage-error') {
    console.error(`${command.message}\n\n${usage}`);
    return 2;
  }
  if (!('env' in command)) {
    console.log(command.kind === 'help' ? usage : manifest.version);
    return 0;
  }
  requirePlatform();
  // Follow the parent only under a package manager, which may exit without forwarding a signal. After
  // `stormglass &` in a script the server must outlive the script.
  endTogether({ withParent: process.env['npm_config_user_agent'] !== undefined });
  console.log(`Stormglass ${manifest.version}`);
  const root = await runnableRoot(process.stdout);
  const env = { ...command.env, STORMGLASS_STARTED_BY: 'command' };
  if (command.kind === 'cluster') return runClusterCommand(root, { ...command, env }, builtServer);
  if (command.kind !== 'serve') return runBackupCommand(root, command);
  return launchServer(root, [await builtServer()], env);
}

/**
 * @param {unknown} error
 * @returns {never}
 */
function endIfUnwritable(error) {
  if (!(error instanceof Error && 'syscall' in error)) throw error;
  console.error(
    `Stormglass cannot install itself into ${cacheFolder()} (${error.message}). ` +
      'Set XDG_CACHE_HOME to a folder that you can write to, with 1 GB free.',
  );
  process.exit(1);
}

process.exit(await main());
