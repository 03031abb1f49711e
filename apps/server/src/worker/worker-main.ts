/**
 * The program of a worker process. Everything else is loaded after the compile cache of the server is
 * on: a spare is then ready in half of the time.
 */
import { enableCompileCache, flushCompileCache } from 'node:module';
import { fileURLToPath } from 'node:url';

enableCompileCache(fileURLToPath(new URL('../../.cache/compiled', import.meta.url)));
process.setSourceMapsEnabled(true);
const { startWorker } = await import('./start-worker.ts');
// No user code has run yet; in a jail nothing can be written.
flushCompileCache();
await startWorker();
