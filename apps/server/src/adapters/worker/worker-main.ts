/**
 * The entry point of a worker process. Everything else is imported after the compile cache is enabled,
 * which halves the start-up time.
 */
import { enableCompileCache, flushCompileCache } from 'node:module';
import { fileURLToPath } from 'node:url';

enableCompileCache(fileURLToPath(new URL('../../../.cache/compiled', import.meta.url)));
process.setSourceMapsEnabled(true);
const { startWorker } = await import('./start-worker.ts');
// Flush before any user code runs. In a jail the cache is read-only, and this does nothing.
flushCompileCache();
await startWorker();
