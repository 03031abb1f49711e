/** The manual's pages and pictures by their paths in the repository, and the release that they describe. */
import { foldersOf } from './folders.ts';

const byPath = <T>(found: Record<string, T>): ReadonlyMap<string, T> =>
  new Map(Object.entries(found).map(([path, value]) => [path.replace(/^(?:\.\.\/)+/u, ''), value]));

/** All are in one script, since the search reads them all. A hundred small ones would also build slower. */
export const pageTexts = byPath(
  import.meta.glob<string>(
    [
      '../../../../../docs/**/*.md',
      '!../../../../../docs/internals/**',
      '../../../../../packages/client/README.md',
      '../../../../../SECURITY.md',
    ],
    { query: '?raw', import: 'default', eager: true },
  ),
);

export const folders = foldersOf(pageTexts);

export const pictureUrls = byPath(
  import.meta.glob<string>('../../../../../docs/images/**/*.{png,svg}', {
    query: '?url',
    import: 'default',
    eager: true,
  }),
);

export const [release] = Object.values(
  import.meta.glob<string>('../../../../../package.json', { import: 'version', eager: true }),
);
