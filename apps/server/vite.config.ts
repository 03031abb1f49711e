// Bundles the server and the programs that it starts, for `npm start`. Node loads the bundle in a third of
// the time that the sources take. Everything else runs from the sources.
import { spawnSync } from 'node:child_process';
import { basename, dirname, relative, resolve } from 'node:path';
import { defineConfig } from 'vite';
import type { Plugin } from 'vite';
import { WORKER_FLAGS } from '../../packages/node/src/processes/worker-flags.ts';

const outputFolder = resolve(import.meta.dirname, 'dist');

/** These packages find their binary by the path of their folder, so they cannot be bundled. */
const nativePackages = new Set([
  'isolated-vm',
  'koffi',
  'msgpackr-extract',
  'rolldown',
  'rolldown/utils',
]);

const nativePackagesStay: Plugin = {
  name: 'native-packages-stay',
  enforce: 'pre',
  async resolveId(source, importer) {
    if (!nativePackages.has(source)) return null;
    const found = await this.resolve(source, importer, { skipSelf: true });
    return found && { id: found.id, external: 'relative' };
  },
};

/** Matches `import.meta.url`, and captures the path if the URL names an entry point. */
const address = /new URL\('(?<program>[\w./-]+-main)\.ts', import\.meta\.url\)|import\.meta\.url/gu;

/** Points URLs of entry points at their bundles. Other URLs stay relative to the source file. */
const filesAreFound: Plugin = {
  name: 'files-are-found',
  enforce: 'pre',
  transform(code, id) {
    if (!code.includes('import.meta.url')) return null;
    const source = JSON.stringify(relative(outputFolder, id));
    const replaced = code.replaceAll(address, (_text, program?: string) => {
      if (program === undefined) return `new URL(${source}, import.meta.url).href`;
      const fileName = `${basename(program)}.js`;
      this.emitFile({ type: 'chunk', id: resolve(dirname(id), `${program}.ts`), fileName });
      return `new URL('${fileName}', import.meta.url)`;
    });
    return { code: replaced, map: null };
  },
};

const builtinImport =
  /^import (?<whole>[\w$]+)?(?:, )?(?:\{(?<names>[^}]+)\})? from (?<module>"node:[\w/]+");$/gmu;

/** Importing a module of Node reads all its exports, and so loads the parts that Node would put off. */
const builtinsLoadLazily: Plugin = {
  name: 'builtins-load-lazily',
  renderChunk: (code) => ({
    code: code.replaceAll(
      builtinImport,
      (_text, whole: string | undefined, names: string | undefined, module: string) =>
        [whole, names && `{${names.replaceAll(' as ', ': ')}}`]
          .filter((binding) => binding !== undefined)
          .map((binding) => `const ${binding} = process.getBuiltinModule(${module});`)
          .join(' '),
    ),
    // Every line stays where it was.
    map: null,
  }),
};

interface BridgeModule {
  readonly loadBridge: () => ReadonlyMap<string, unknown>;
}

/** Strips the types of the isolates' code at build time; that would dominate a worker's start-up. */
const bridgeIsReady: Plugin = {
  name: 'bridge-is-ready',
  enforce: 'pre',
  async load(id) {
    if (!id.endsWith('/host/bridge-source.ts')) return null;
    const { loadBridge }: BridgeModule = await import(id);
    return [
      `const bridge = new Map(${JSON.stringify([...loadBridge()])});`,
      'export const loadBridge = () => bridge;',
    ].join('\n');
  },
};

/** A jailed worker cannot write Node's compile cache. If this fails, workers only start more slowly. */
const workerIsCompiled: Plugin = {
  name: 'worker-is-compiled',
  writeBundle({ dir = outputFolder }) {
    const command = [...WORKER_FLAGS, resolve(dir, 'worker-main.js')];
    const { status, stderr } = spawnSync(process.execPath, command, { env: {}, encoding: 'utf8' });
    if (status !== 0) this.warn(`The worker could not be compiled ahead: ${stderr}`);
  },
};

export default defineConfig({
  plugins: [nativePackagesStay, filesAreFound, builtinsLoadLazily, bridgeIsReady, workerIsCompiled],
  ssr: { noExternal: true },
  build: {
    ssr: 'src/main.ts',
    target: 'node24',
    sourcemap: true,
    reportCompressedSize: false,
    rolldownOptions: {
      // Our own modules have no side effects, so unused ones can be dropped.
      treeshake: {
        moduleSideEffects: (id, external) => !external && id.includes('/node_modules/'),
      },
      // File names have no hash, so that a running server can still load a chunk after a rebuild.
      output: {
        // Only whitespace is removed, so that stack traces keep their names.
        minify: { compress: false, mangle: false, codegen: { removeWhitespace: true } },
        sourcemapExcludeSources: true,
        entryFileNames: '[name].js',
        chunkFileNames: '[name].js',
        minifyInternalExports: false,
      },
    },
  },
});
