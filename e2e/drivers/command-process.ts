/**
 * Runs the command `stormglass` as a user does, and gives it folders to work in.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** Node is the one that ran `npm test`, which may be Node 20. */
export const COMMAND = [
  process.env['npm_node_execpath'] ?? process.execPath,
  fileURLToPath(new URL('../../tools/launch/package/stormglass.mjs', import.meta.url)),
] as const;

export function writeFiles(folder: string, files: Readonly<Record<string, string | object>>): void {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(
      join(folder, path),
      typeof content === 'string' ? content : JSON.stringify(content),
    );
  }
}

/** @param main the command of another checkout */
export function startCommand(
  args: readonly string[],
  env: NodeJS.ProcessEnv,
  input = '',
  main = COMMAND[1],
  cwd?: string,
) {
  const child = spawn(COMMAND[0], [main, ...args], { env, cwd });
  const output = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr'] as const)
    child[name].setEncoding('utf8').on('data', (text: string) => (output[name] += text));
  child.stdin.end(input);
  const ended = once(child, 'close').then(() => ({ code: child.exitCode, ...output }));
  return { child, output, ended, [Symbol.dispose]: () => void child.kill('SIGKILL') };
}

export const linesOf = (text: string) =>
  text
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line));
