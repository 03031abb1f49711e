/**
 * The entry point, and the only file that reads the environment.
 *
 * Everything else is imported after the compile cache is enabled, which cuts later starts to a third.
 */
import { enableCompileCache, flushCompileCache } from 'node:module';
import { fileURLToPath } from 'node:url';
import { setFlagsFromString } from 'node:v8';

// The launcher's flag has sized the main heap. Threads would each collect that much garbage too, and Node's
// own modules come compiled only for V8's default flags.
setFlagsFromString('--initial-old-space-size=0');
enableCompileCache(fileURLToPath(new URL('../.cache/compiled', import.meta.url)));
// Stack traces of the build then point at the sources.
process.setSourceMapsEnabled(true);
const { runServer } = await import('./startup/run-server.ts');
await runServer(process.env);
// Node would write the cache at exit, which a killed server never reaches.
flushCompileCache();
