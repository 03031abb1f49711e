#!/usr/bin/env node
// `stormglass`: the command of the installed package. Its first start builds a copy of the package in the
// user's cache folder, and every start runs the server from there.
import { runBackupCommand } from '../backup-command.mjs';
import { endTogether } from '../child-process.mjs';
import { launchServer } from '../launch-server.mjs';
import { runLessonCommand } from '../lesson-command.mjs';
import { requirePlatform } from '../platform.mjs';
import { BUILT_SERVER } from '../workspace.mjs';
import { cacheFolder, ensureCopy } from './cached-copy.mjs';
import { readBackupCommandLine, readCommandLine, USAGE } from './command-line.mjs';
import { manifest } from './package-files.mjs';

/** @param {readonly string[]} args */
async function lesson(args) {
  requirePlatform();
  endTogether({ withParent: false });
  const env = { ...process.env, INIT_CWD: process.cwd(), STORMGLASS_STARTED_BY: 'command' };
  return runLessonCommand(await ensureCopy(process.stderr).catch(endIfUnwritable), args, env);
}

async function main() {
  if (process.argv[2] === 'lesson') return lesson(process.argv.slice(3));
  const isOfBackups = process.argv[2] === 'backup' || process.argv[2] === 'restore';
  const read = isOfBackups ? readBackupCommandLine : readCommandLine;
  const command = read(process.argv.slice(2), process.env);
  if (command.kind === 'mistake') {
    console.error(`${command.message}\n\n${USAGE}`);
    return 2;
  }
  if (!('env' in command)) {
    console.log(command.kind === 'help' ? USAGE : manifest.version);
    return 0;
  }
  requirePlatform();
  // Follow the parent only under a package manager, which may exit without forwarding a signal. After
  // `stormglass &` in a script the server must outlive the script.
  endTogether({ withParent: process.env['npm_config_user_agent'] !== undefined });
  console.log(`Stormglass ${manifest.version}`);
  const copy = await ensureCopy().catch(endIfUnwritable);
  if (command.kind !== 'serve') return runBackupCommand(copy, command);
  return launchServer(copy, [BUILT_SERVER], { ...command.env, STORMGLASS_STARTED_BY: 'command' });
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
