/** Runs a command that starts servers, and ends them however the command ends. */
import { once } from 'node:events';
import { constants } from 'node:os';
import { reasonOf } from './context.ts';
import { endAllServers } from './servers.ts';

/** It sets `process.exitCode` or throws to fail. `signal` aborts at an interruption. */
export type Command = (args: readonly string[], signal: AbortSignal) => Promise<void>;

/** For a command that has nothing to save at an interruption, and so need not be waited for. */
export const abandonable =
  (command: Command): Command =>
  async (args, signal) =>
    void (await Promise.race([command(args, signal), once(signal, 'abort')]));

export async function runAndExit(command: Command, args: readonly string[]): Promise<never> {
  const interruption = new AbortController();
  const { signal } = interruption;
  const stop = (exitCode: number, cause: unknown): void => {
    if (signal.aborted) return;
    interruption.abort();
    process.exitCode = exitCode;
    console.error(cause, '\nStopping the servers and removing their data …');
  };
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.on(name, () => stop(128 + constants.signals[name], '\nInterrupted.'));
  }
  // This also keeps requests that lose their server in the clean-up from cutting it short.
  process.on('uncaughtException', (error) => stop(1, error));
  try {
    await command(args, signal);
  } catch (error) {
    console.error(reasonOf(error));
    process.exitCode ??= 1;
  }
  await endAllServers();
  // An interrupted command may still have timers.
  return process.exit();
}
