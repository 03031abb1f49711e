/** The manual's pages and pictures by their paths in the repository. The build makes a file of each. */

const byPath = <T>(found: Record<string, T>): ReadonlyMap<string, T> =>
  new Map(Object.entries(found).map(([path, value]) => [path.replace(/^(?:\.\.\/)+/u, ''), value]));

export const pageLoaders = byPath(
  import.meta.glob<string>(
    ['../../../../../docs/**/*.md', '../../../../../packages/client/README.md'],
    { query: '?raw', import: 'default' },
  ),
);

export const pictureUrls = byPath(
  import.meta.glob<string>('../../../../../docs/images/**/*.{png,svg}', {
    query: '?url',
    import: 'default',
    eager: true,
  }),
);
