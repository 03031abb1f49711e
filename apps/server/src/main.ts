/**
 * The entry point, and the only file of the server that reads the environment.
 *
 * Everything else is imported after the compile cache is enabled, which cuts later starts to a third.
 */
import { enableCompileCache, flushCompileCache } from 'node:module';
import { fileURLToPath } from 'node:url';
import { setFlagsFromString } from 'node:v8';

// V8 has read the launcher's flags, so they go back to their defaults: only for those do Node's own modules
// come compiled, and threads would each start with a heap as large as the main one.
setFlagsFromString('--initial-old-space-size=0');
setFlagsFromString('--concurrent-turbofan-max-threads=4');
enableCompileCache(fileURLToPath(new URL('../.cache/compiled', import.meta.url)));
// Stack traces of the build then point at the sources.
process.setSourceMapsEnabled(true);
const { runServer } = await import('./startup/run-server.ts');
await runServer(process.env);
// Node would write the cache at exit, which a killed server never reaches.
flushCompileCache();
