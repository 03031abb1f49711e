/** The entry point of worker-fixture.ts. Without the cache, every process would strip the same types. */
import { enableCompileCache, flushCompileCache } from 'node:module';
import { fileURLToPath } from 'node:url';

const directory = fileURLToPath(new URL('../../.cache/compiled', import.meta.url));
// A jailed process runs as another user and cannot write. It reads what the others have left.
enableCompileCache({ directory, portable: true });
await import('./worker-fixture.ts');
flushCompileCache();
