// Bundles `stormglass/testing` into the file that is named. The kit runs on the user's Node, and `init`
// copies it into projects. So it is one file without types, with the notices of the libraries in it.
import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { build } from 'vite';
import { noticesOf } from './notices.mjs';

const ROOT = join(import.meta.dirname, '../../..');
const ENTRY = 'apps/server/src/testing/kit.ts';

// The kit is cached, so it must not depend on the caller's environment.
process.env['NODE_ENV'] = 'production';
const built = await build({
  root: ROOT,
  configFile: false,
  logLevel: 'error',
  ssr: { noExternal: true },
  build: {
    ssr: ENTRY,
    write: false,
    target: 'node20',
    rolldownOptions: {
      treeshake: { moduleSideEffects: (id) => id.includes('/core-js/') },
      experimental: { attachDebugInfo: 'none' },
      output: { comments: false, codeSplitting: false },
    },
  },
});
if (!('output' in built)) throw new Error('The kit has to be one build.');
const [{ code, moduleIds }] = built.output;
const head = `// Built from ${ENTRY} of Stormglass. Do not edit it.
// Stormglass is under the Apache License 2.0. The notices of the libraries in it are at the end.`;

const file = resolve(process.argv[2] ?? '');
mkdirSync(dirname(file), { recursive: true });
// Rename it into place, so that no test imports a partly written file.
writeFileSync(`${file}.${process.pid}`, `${head}\n${code}\n${noticesOf(moduleIds)}`);
renameSync(`${file}.${process.pid}`, file);
