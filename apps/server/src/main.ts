/**
 * The program: `node apps/server/src/main.ts`, or what `npm start` builds of it. The only file that
 * reads the environment.
 *
 * Everything else is loaded after the compile cache is on, which keeps what Node makes of a source
 * (types stripped, compiled) in a folder: the second start takes a third of the time of the first.
 */
import { enableCompileCache, flushCompileCache } from 'node:module';
import { fileURLToPath } from 'node:url';

enableCompileCache(fileURLToPath(new URL('../.cache/compiled', import.meta.url)));
// Built, it still names lines of its sources.
process.setSourceMapsEnabled(true);
const { runServer } = await import('./startup/run-server.ts');
await runServer(process.env);
// A server that is killed later has no other moment to write it.
flushCompileCache();
