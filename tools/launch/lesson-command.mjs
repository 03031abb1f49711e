// Runs the lesson command, for `npm run lesson` and `stormglass lesson`.
import { join } from 'node:path';
import { exitCode, startProcess } from './child-process.mjs';
import { NODE_BINARY } from './toolchain.mjs';

/**
 * @param {() => Promise<string>} prepare installs what is missing, and returns the project's root
 * @param {readonly string[]} args
 * @param {NodeJS.ProcessEnv} env
 * @returns {Promise<number>} the exit code
 */
export async function runLessonCommand(prepare, args, env) {
  // Progress goes to stderr, because programs read what `grade` prints.
  globalThis.console = new console.Console(process.stderr);
  const root = await prepare();
  const main = join(root, 'packages/lessons/src/commands/lesson-main.ts');
  return exitCode(
    startProcess(join(root, NODE_BINARY), [main, ...args], { env, stdio: 'inherit' }),
  );
}
