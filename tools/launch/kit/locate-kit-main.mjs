// Builds the test kit if necessary, and prints its path. If that fails, prints the reason and exits with 1.
import { constants } from 'node:os';
import { ensureKit } from './ensure-kit.mjs';

// Standard output carries only the result.
globalThis.console = new console.Console(process.stderr);
// Exiting runs the handlers that release the lock and remove an unfinished build.
for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM']))
  process.once(signal, () => process.exit(128 + constants.signals[signal]));

try {
  process.stdout.write(await ensureKit());
} catch (error) {
  process.stdout.write(error instanceof Error ? error.message : String(error));
  process.exitCode = 1;
}
