// Builds /learn and /join, the pages that a whole class loads at the same time. Each is a build of its own,
// with Preact in place of React. `vite build -c light-pages.config.ts --mode learn` builds one of them alone.
import { fileURLToPath } from 'node:url';
import { build, defineConfig, type Plugin, type UserConfig } from 'vite';
import { leanZod } from './lean-zod.config.ts';
import { generateScopedName, precompressedTightly, treeshake } from './size.config.ts';
import { measuredReads } from './measured-reads.config.ts';

const PAGES = ['learn', 'join'];
const BUILT_IN = new URL('../../packages/lessons/src/commands/built-in.ts', import.meta.url);
const SHORT_JSON = new URL('src/teach/learn/short-json.ts', import.meta.url);

const pathOf = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url));
const preact = (entry: string): string => fileURLToPath(import.meta.resolve(`preact/${entry}`));

/** Puts the shipped lessons into learn.html, parsed, so that they need neither a request nor a parser. */
const shippedLessons: Plugin = {
  name: 'shipped-lessons',
  transformIndexHtml: async (_html, { filename }) => {
    if (!filename.endsWith('learn.html')) return [];
    // Node imports the module in place, because it finds the lessons from there.
    const { deliveredLessons } = await import(BUILT_IN.href);
    const { toShortJson } = await import(SHORT_JSON.href);
    const children = toShortJson(deliveredLessons()).replaceAll('<', String.raw`\u003c`);
    const attrs = { type: 'application/json', id: 'lessons' };
    return [{ tag: 'script', attrs, children, injectTo: 'body' }];
  },
};

const configOf = (page: string, outDir = 'dist'): UserConfig => ({
  root: pathOf('.'),
  plugins: [shippedLessons, measuredReads, precompressedTightly],
  resolve: {
    alias: [
      { find: /^react(?:-dom)?$/u, replacement: preact('compat') },
      { find: /^use-sync-external-store\/shim.*/u, replacement: preact('compat') },
      { find: 'react-dom/client', replacement: preact('compat/client') },
      { find: /^react\/jsx(?:-dev)?-runtime$/u, replacement: preact('compat/jsx-runtime') },
    ],
  },
  css: { modules: { generateScopedName } },
  experimental: {
    // A part that loads late finds its styles beside the script, also below a proxy's path.
    renderBuiltUrl: (file, { hostType }) =>
      hostType === 'js' && file.endsWith('.css') ? { relative: true } : undefined,
  },
  worker: {
    plugins: () => leanZod,
    rolldownOptions: {
      // Making a schema has no effect, so those of messages that the engine never parses can go.
      treeshake: { ...treeshake, propertyReadSideEffects: false, manualPureFunctions: ['z'] },
      optimization: { inlineConst: { mode: 'all', pass: 3 } },
      // Unlike a page's, a worker's script would keep its `@__PURE__` comments.
      output: { comments: { annotation: false } },
    },
  },
  build: {
    // The last system of the iPhone 8 and X has this browser. `ui/polyfills.ts` adds built-ins.
    target: ['es2023', 'safari16.4'],
    outDir,
    emptyOutDir: false,
    assetsDir: `assets/${page}`,
    assetsInlineLimit: 0,
    modulePreload: false,
    reportCompressedSize: false,
    rolldownOptions: {
      input: pathOf(`${page}.html`),
      treeshake,
      // The icons say "use client", which only matters to a server that renders.
      checks: { moduleLevelDirective: false },
      output: { codeSplitting: { groups: [{ name: page, tags: ['$initial'] }] } },
    },
  },
});

const buildAndServe: Plugin = {
  name: 'light-pages',
  async writeBundle({ dir }) {
    for (const page of PAGES) {
      await build({ ...configOf(page, dir), configFile: false });
    }
  },
  configureServer({ middlewares }) {
    middlewares.use((request, _response, next) => {
      const page = request.url?.split(/[/?]/u)[1] ?? '';
      if (PAGES.includes(page)) request.url = `/${page}.html`;
      next();
    });
  },
};

/** Adds both pages to the studio's build and to its development server. */
export const lightPages = [shippedLessons, measuredReads, buildAndServe];

export default defineConfig(({ mode }) => configOf(mode));
