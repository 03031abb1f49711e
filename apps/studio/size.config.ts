// Plugins and options that make the builds smaller.
import { hash } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress, constants, gzip } from 'node:zlib';
import { gzipAsync } from '@gfx/zopfli';
import type { Plugin } from 'vite';

/** Qualities 10 and 11 take seconds, and the first start waits for this build. */
const BROTLI_OPTIONS = { params: { [constants.BROTLI_PARAM_QUALITY]: 9 } };

type Gzip = (bytes: Buffer) => Promise<Uint8Array>;

/** Writes compressed copies for the server to send. Over plain HTTP browsers accept only gzip. */
const precompressedBy = (gzipOf: Gzip): Plugin => ({
  name: 'precompressed',
  async writeBundle({ dir = '' }, bundle) {
    const compress = async (path: string) => {
      const bytes = await readFile(path);
      await writeFile(`${path}.gz`, await gzipOf(bytes));
      await writeFile(`${path}.br`, await promisify(brotliCompress)(bytes, BROTLI_OPTIONS));
    };
    const names = Object.keys(bundle).filter((name) => !/\.(?:png|woff2)$/u.test(name));
    await Promise.all(names.map((name) => compress(join(dir, name))));
  },
});

export const precompressed = precompressedBy((bytes) => promisify(gzip)(bytes, { level: 9 }));

/** Zopfli's gzip is 3 % smaller, and takes seconds for a megabyte. That pays for a class on one network. */
export const precompressedTightly = precompressedBy((bytes) =>
  gzipAsync(bytes, { numiterations: 1 }),
);

/** Vite's own class names end in a line number, which compresses badly. */
export const generateScopedName = (name: string, _file: string, css: string): string =>
  `_${name}_${hash('sha1', css).slice(0, 6)}`;

export const OUR_PACKAGES = /\/packages\/\w+\/src\//u;

/** Our packages only define things, so the files that only the server uses can be left out. */
export const treeshake = {
  moduleSideEffects: (id: string) => (OUR_PACKAGES.test(id) ? false : undefined),
};
