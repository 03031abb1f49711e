// `npm run lab:build`: the Lab without a server, for any web server under any path, or for a disk.
// Browsers load no modules from a disk, so the page has one classic script.
import { fileURLToPath } from 'node:url';
import react from '@vitejs/plugin-react';
import { defineConfig, type Plugin } from 'vite';
import { labExamples } from './lab-examples.config.ts';
import { labFrame } from './lab-frame.config.ts';

const pathOf = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url));

/** Browsers disagree on whether `'self'` covers files on a disk. */
const POLICY = [
  "default-src 'none'",
  "script-src 'self' file:",
  "style-src 'self' file: 'unsafe-inline'",
  "img-src 'self' file: data: blob:",
  "frame-src 'self' file:",
  'worker-src blob:',
  "base-uri 'none'",
  "form-action 'none'",
].join('; ');

const PAGE = `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8" />
    <meta http-equiv="content-security-policy" content="${POLICY}" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <meta name="color-scheme" content="light dark" />
    <meta name="description" content="Play a program another way, and find the schedule that breaks it." />
    <title>Stormglass Lab</title>
    <link rel="icon" href="favicon.svg" type="image/svg+xml" />
    <link rel="stylesheet" href="lab.css" />
    <script defer src="lab.js"></script>
  </head>
  <body>
    <div id="root"></div>
    <noscript>The Lab needs JavaScript.</noscript>
  </body>
</html>
`;

const page: Plugin = {
  name: 'page',
  generateBundle() {
    this.emitFile({ type: 'asset', fileName: 'index.html', source: PAGE });
  },
};

const NEW_WORKER = /new Worker\(new URL\('(?<path>[^']+)', import\.meta\.url\)[^)]*\)/u;

/** Browsers start no worker from a file on a disk, but do from a blob. */
const inlineWorkers: Plugin = {
  name: 'inline-workers',
  enforce: 'pre',
  transform: (code) => {
    const path = NEW_WORKER.exec(code)?.groups?.['path'];
    if (path === undefined) return null;
    return `import InlineWorker from '${path}?worker&inline';${code.replace(NEW_WORKER, 'new InlineWorker()')}`;
  },
};

export default defineConfig({
  root: pathOf('.'),
  base: './',
  plugins: [react(), labExamples, labFrame, inlineWorkers, page],
  build: {
    target: 'es2024',
    outDir: pathOf('../../dist/lab'),
    // The files keep their names, so nothing goes stale, and `--outDir` may name a folder that is in use.
    emptyOutDir: false,
    cssCodeSplit: false,
    modulePreload: false,
    reportCompressedSize: false,
    chunkSizeWarningLimit: 2_500,
    rolldownOptions: {
      // Only Vite's preloading reads `import.meta`, and a single script preloads nothing.
      checks: { emptyImportMeta: false },
      input: pathOf('src/lab-main.tsx'),
      output: {
        format: 'iife',
        strict: true,
        entryFileNames: 'lab.js',
        assetFileNames: 'lab[extname]',
      },
    },
  },
});
