// What `npm start` runs: the server and the programs that it starts, each in a few files of JavaScript.
// Node takes a third of the time for them that it takes for the sources, from which all else runs.
import { basename, dirname, relative, resolve } from 'node:path';
import { defineConfig } from 'vite';
import type { Plugin } from 'vite';

const outputFolder = resolve(import.meta.dirname, 'dist');

/** Their JavaScript looks for a binary beside itself. */
const nativePackages = new Set(['isolated-vm', 'lmdb', 'msgpackr-extract']);

const nativePackagesStay: Plugin = {
  name: 'native-packages-stay',
  enforce: 'pre',
  async resolveId(source, importer) {
    if (!nativePackages.has(source)) return null;
    const found = await this.resolve(source, importer, { skipSelf: true });
    return found && { id: found.id, external: 'relative' };
  },
};

/** The address of a module, and in it the name of a program that the module starts. */
const address = /new URL\('(?<program>[\w./-]+-main)\.ts', import\.meta\.url\)|import\.meta\.url/gu;

/** Modules start programs of the same build, and find every other file where their source finds it. */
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

interface BridgeModule {
  readonly BRIDGE_ENTRY: string;
  readonly loadBridge: () => ReadonlyMap<string, string>;
}

/** The code for isolates, with its types erased now: that takes longer than all else a worker does. */
const bridgeIsReady: Plugin = {
  name: 'bridge-is-ready',
  enforce: 'pre',
  async load(id) {
    if (!id.endsWith('/host/bridge-source.ts')) return null;
    const { BRIDGE_ENTRY, loadBridge }: BridgeModule = await import(id);
    return [
      `const bridge = new Map(${JSON.stringify([...loadBridge()])});`,
      `export const BRIDGE_ENTRY = ${JSON.stringify(BRIDGE_ENTRY)};`,
      'export const loadBridge = () => bridge;',
    ].join('\n');
  },
};

export default defineConfig({
  plugins: [nativePackagesStay, filesAreFound, bridgeIsReady],
  ssr: { noExternal: true },
  build: {
    ssr: 'src/main.ts',
    target: 'node24',
    sourcemap: true,
    reportCompressedSize: false,
    rolldownOptions: {
      // Our own modules only define things, so a program gets those that it uses.
      treeshake: {
        moduleSideEffects: (id, external) => !external && id.includes('/node_modules/'),
      },
      // The names stay the same, so that a server that runs can load a part after the next build.
      output: {
        // Less to read; names stay, so that a stack trace is one.
        minify: { compress: false, mangle: false, codegen: { removeWhitespace: true } },
        sourcemapExcludeSources: true,
        entryFileNames: '[name].js',
        chunkFileNames: '[name].js',
        minifyInternalExports: false,
      },
    },
  },
});
