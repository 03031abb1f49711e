/**
 * `node:console` in an artifact: the global console, and a class for one that writes to streams.
 */
import { standIn as util } from './node-util.ts';

interface Output {
  write(text: string): unknown;
}

const TO_STDERR = new Set(['error', 'warn', 'trace']);

/** Methods that print no plain line, such as `table`, are those of the global console. */
function Console(
  this: object,
  first: Output | { stdout: Output; stderr?: Output },
  second?: Output,
) {
  const { stdout, stderr = stdout } = 'write' in first ? { stdout: first, stderr: second } : first;
  Object.assign(this, console);
  for (const method of ['log', 'info', 'debug', ...TO_STDERR]) {
    Reflect.set(this, method, (...values: readonly unknown[]) => {
      (TO_STDERR.has(method) ? stderr : stdout).write(`${util.format(...values)}\n`);
    });
  }
}

/** @public The build of an artifact requires this by its path. */
export const standIn = { ...console, Console };
