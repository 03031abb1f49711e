// Runs the lesson command, for `npm run lesson` and `stormglass lesson`.
import { join } from 'node:path';
import { exitCode, startProcess } from './child-process.mjs';
import { NODE_BINARY } from './toolchain.mjs';

/**
 * @param {string} root a project that is installed
 * @param {readonly string[]} args
 * @param {NodeJS.ProcessEnv} env
 * @returns {Promise<number>} the exit code
 */
export function runLessonCommand(root, args, env) {
  const main = join(root, 'packages/lessons/src/commands/lesson-main.ts');
  // The command runs from its sources, and compiling them is a third of the time of a grade.
  const cached = { NODE_COMPILE_CACHE: join(root, 'apps/server/.cache/compiled'), ...env };
  return exitCode(
    startProcess(join(root, NODE_BINARY), [main, ...args], { env: cached, stdio: 'inherit' }),
  );
}
