// The studio's build. In development the API comes from the server at port 4600.
import { hash } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress, constants, gzip } from 'node:zlib';
import react from '@vitejs/plugin-react';
import { defineConfig } from 'vite';
import type { Plugin } from 'vite';
import { labExamples } from './lab-examples.config.ts';
import { labFrame } from './lab-frame.config.ts';

const server = { target: 'http://127.0.0.1:4600', ws: true };
const proxy = { '/api': server };

// Drops React Aria's translations, since the studio is English only.
export const englishOnly: Plugin = {
  name: 'english-only',
  load: (id) =>
    /\/react-aria\/.*\/[a-z]{2}-[A-Z]{2}\.m?js$/u.test(id) && !id.includes('en-US')
      ? 'export default {};'
      : null,
};

/**
 * Library modules that the studio never calls, replaced by empty functions to save bytes: zod's JSON Schema
 * output and d3's colour parsing.
 */
const neverCalled =
  /\/(?:zod\/v4\/core\/(?:to-json-schema|json-schema-processors)\.js|d3-color\/dist\/d3-color\.mjs)$/u;
const exportedNames = /^export (?:const |function |\{)(?<names>[\w ,$]+)/gmu;

export const withoutNeverCalled: Plugin = {
  name: 'without-never-called',
  transform: (code, id) => {
    if (!neverCalled.test(id)) return null;
    const names = [...code.matchAll(exportedNames)]
      .flatMap((match) => match.groups?.['names']?.split(',') ?? [])
      .map((name) => `none as ${name.split(' as ').at(-1)?.trim()}`);
    return { code: `function none() {}\nexport { ${names.join(', ')} };`, map: null };
  },
};

/** Small modules that the editor and most other screens share. Their imports join the same chunk. */
const commonModules = [
  /\/client\/src\/routes\/(?:dags|examples|functions|invocations)\.ts$/u,
  /\/(?:open-document|function-store|run-store|question-store|example-arguments)\.ts$/u,
  /\/(?:request-layout|node-geometry|interaction-store|load-code-editor)\.ts$/u,
  /\/(?:addresses|use-address-query|use-presenting)\.ts$/u,
  /\/(?:read-outcome|run-failure|run-texts|status-words|written-text)\.ts$/u,
  /\/(?:ClockInline|ClockTable|Dialog|Mark|StateMark|TopBar)\.tsx$/u,
  /\/icons\/(?:chevron-down|minus|play|plus|trash|undo-2|x)\.m?js$/u,
];

/** Qualities 10 and 11 take seconds, and the first start waits for this build. */
const BROTLI_OPTIONS = { params: { [constants.BROTLI_PARAM_QUALITY]: 9 } };

/** Writes compressed copies for the server to send. Over plain HTTP browsers accept only gzip. */
const precompressed: Plugin = {
  name: 'precompressed',
  async writeBundle({ dir = '' }, bundle) {
    const compress = async (path: string) => {
      const bytes = await readFile(path);
      await writeFile(`${path}.gz`, await promisify(gzip)(bytes, { level: 9 }));
      await writeFile(`${path}.br`, await promisify(brotliCompress)(bytes, BROTLI_OPTIONS));
    };
    await Promise.all(Object.keys(bundle).map((name) => compress(join(dir, name))));
  },
};

/** Vite's own class names end in a line number, which compresses badly. */
const generateScopedName = (name: string, _file: string, css: string): string =>
  `_${name}_${hash('sha1', css).slice(0, 6)}`;

export default defineConfig({
  plugins: [
    react(),
    englishOnly,
    withoutNeverCalled,
    labExamples,
    labFrame([withoutNeverCalled]),
    precompressed,
  ],
  css: { modules: { generateScopedName } },
  server: { proxy },
  preview: { proxy },
  // Small files inlined as data: would need a wider content security policy.
  build: {
    target: 'es2024',
    assetsInlineLimit: 0,
    modulePreload: {
      polyfill: false,
      // The list of chunks to preload is part of the first script, so only the editor has one.
      resolveDependencies: (file, chunks, { hostType }) =>
        hostType === 'html' || file.includes('Editor') ? chunks : [],
    },
    reportCompressedSize: false,
    rolldownOptions: {
      // Our packages only define things, so the schemas that only the server uses can be left out.
      treeshake: {
        moduleSideEffects: (id) => (/\/packages\/\w+\/src\//u.test(id) ? false : undefined),
      },
      // Shared modules compress better as one file than as many.
      output: {
        codeSplitting: {
          groups: [
            { name: 'shell', tags: ['$initial'] },
            { name: 'common', test: (id) => commonModules.some((pattern) => pattern.test(id)) },
          ],
        },
      },
    },
  },
});
