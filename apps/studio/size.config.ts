// Plugins and options that make the builds smaller.
import { hash } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress, constants, gzip } from 'node:zlib';
import type { Plugin } from 'vite';

/** Qualities 10 and 11 take seconds, and the first start waits for this build. */
const BROTLI_OPTIONS = { params: { [constants.BROTLI_PARAM_QUALITY]: 9 } };

/** Writes compressed copies for the server to send. Over plain HTTP browsers accept only gzip. */
export const precompressed = (
  toGzip: (bytes: Buffer) => Promise<Uint8Array> = (bytes) => promisify(gzip)(bytes, { level: 9 }),
): Plugin => ({
  name: 'precompressed',
  async writeBundle({ dir = '' }, bundle) {
    const compress = async (path: string) => {
      const bytes = await readFile(path);
      await writeFile(`${path}.gz`, await toGzip(bytes));
      await writeFile(`${path}.br`, await promisify(brotliCompress)(bytes, BROTLI_OPTIONS));
    };
    const names = Object.keys(bundle).filter((name) => !name.endsWith('.png'));
    await Promise.all(names.map((name) => compress(join(dir, name))));
  },
});

/** Vite's own class names end in a line number, which compresses badly. */
export const generateScopedName = (name: string, _file: string, css: string): string =>
  `_${name}_${hash('sha1', css).slice(0, 6)}`;

const OUR_PACKAGES = /\/packages\/\w+\/src\//u;

/** Our packages only define things, so the files that only the server uses can be left out. */
export const treeshake = {
  moduleSideEffects: (id: string) => (OUR_PACKAGES.test(id) ? false : undefined),
};

/** The same within a file: a bundler would keep an unused schema, because a call makes it. */
export const pureDefinitions: Plugin = {
  name: 'pure-definitions',
  apply: 'build',
  transform: {
    // Parsing is slow, and other files have nothing to drop.
    filter: {
      id: OUR_PACKAGES,
      code: /^(?:export )?const \w+(?:: .+)? = [\w.]+[(<]|from ['"]zod/mu,
    },
    handler(code) {
      const values = this.parse(code, { lang: 'ts' })
        .body.map((node) => (node.type === 'ExportNamedDeclaration' ? node.declaration : node))
        .flatMap((node) => (node?.type === 'VariableDeclaration' ? node.declarations : []))
        .flatMap(({ init }) => (init && /^(?:Call|Object|Array)Exp/u.test(init.type) ? init : []))
        .filter(({ start, end }) => /\w\(/u.test(code.slice(start, end)));
      return {
        code: values.reduceRight(
          (rest, { start, end }) =>
            `${rest.slice(0, start)}/* @__PURE__ */ (() => (${rest.slice(start, end)}))()${rest.slice(end)}`,
          code,
        ),
        map: null,
      };
    },
  },
};

/** Replaces code by spaces. All else keeps its place, so source maps stay right. */
export const blank = (code: string): string => code.replaceAll(/./gu, ' ');

/** React Flow is one module, in which `memo` and display names keep the unused components alive. */
export const leanFlow: Plugin = {
  name: 'lean-flow',
  apply: 'build',
  transform: {
    filter: { id: /@xyflow\/react\/dist\/index\.js$/u },
    handler(code) {
      const memo = /\bmemo as (\w+)/u.exec(code)?.[1];
      if (memo === undefined) this.error('React Flow no longer imports memo under another name.');
      return {
        code: code
          .replaceAll(/(?<=[;}])[\w$]+\.displayName=`\w+`;/gu, ';')
          .replaceAll(`=${memo}(`, `=/* @__PURE__ */${memo}(`),
        map: null,
      };
    },
  },
};
