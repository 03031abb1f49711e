import { spawn } from 'node:child_process';

/** Runs a contestant's program. It ends when the bench does, and this process ends with it. */
export function supervise(
  command: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv = {},
): void {
  const program = spawn(command, args, { env: { ...process.env, ...env } });
  let output = '';
  for (const stream of [program.stdout, program.stderr]) {
    stream.setEncoding('utf8').on('data', (text: string) => {
      output = (output + text).slice(-2_000);
    });
  }
  program.once('exit', () => {
    console.error(`${command} has ended:\n${output}`);
    process.exit(1);
  });
  // The bench gives each contestant a process group of its own, and keeps none of its data.
  process.once('exit', () => process.kill(-process.pid, 'SIGKILL'));
  for (const event of ['SIGTERM', 'disconnect']) process.once(event, () => process.exit(0));
}
