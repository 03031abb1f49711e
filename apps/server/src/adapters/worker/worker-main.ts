/**
 * The entry point of a worker process. Everything else is imported after the compile cache is enabled.
 *
 * In a jail the cache is read-only. So the build runs this without arguments, which only fills the cache.
 */
import { enableCompileCache, flushCompileCache } from 'node:module';
import { fileURLToPath } from 'node:url';

const directory = fileURLToPath(new URL('../../../.cache/compiled', import.meta.url));
// Only a portable cache is the same for every user, and a jailed worker runs as `nobody`.
enableCompileCache({ directory, portable: true });
process.setSourceMapsEnabled(true);
const { startWorker } = await import('./start-worker.ts');
// Flush before any user code runs.
flushCompileCache();
if (process.argv.length > 2) await startWorker();
