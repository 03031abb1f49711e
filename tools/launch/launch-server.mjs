// Runs the server of a project that is installed and built, until it is stopped.
//
// The server holds one end of an IPC channel to this process. When this process is gone, however it
// ended, the channel closes, and the server ends itself and its workers.
import { join } from 'node:path';
import { startProcess } from './child-process.mjs';
import { keepRunning } from './keep-running.mjs';
import { NODE_BINARY } from './toolchain.mjs';
import { V8_FLAGS } from './v8-flags.mjs';

/**
 * @param {string} root
 * @param {readonly string[]} args the server's module, from the root, and its arguments
 * @param {NodeJS.ProcessEnv} env
 * @returns {Promise<number>} the exit code for the launcher
 */
export function launchServer(root, args, env) {
  return keepRunning(
    (settings) =>
      startProcess(
        join(root, NODE_BINARY),
        [...V8_FLAGS, ...args],
        { cwd: root, env: { ...env, ...settings }, stdio: ['ignore', 'inherit', 'inherit', 'ipc'] },
        'program',
      ),
    { isMachine: Boolean(env['ENGINE']?.trim()) },
  );
}
