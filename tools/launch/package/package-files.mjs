// The project's files inside the installed package, normalised so that they are the same whichever
// package manager packed and installed them.
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot } from '../toolchain.mjs';
import { sourcesBelow } from '../when-changed.mjs';

/** @param {string} path */
const read = (path) => readFileSync(join(projectRoot, path));

/**
 * @type {{ name: string, version: string, files: string[], dependencies: Record<string, string>,
 *   devDependencies: object }}
 */
export const manifest = JSON.parse(read('package.json').toString());

/** `pnpm pack` writes versions where the lockfile expects `catalog:`. */
function workspaceManifest() {
  const { name, version, dependencies } = manifest;
  const names = Object.keys(manifest.devDependencies).toSorted();
  const devDependencies = Object.fromEntries(names.map((each) => [each, 'catalog:']));
  return Buffer.from(
    JSON.stringify({ name, version, type: 'module', dependencies, devDependencies }),
  );
}

/** Contents by path from the root, in a fixed order. */
export function packageFiles() {
  const paths = manifest.files
    .filter((path) => !path.startsWith('!'))
    .flatMap((path) =>
      statSync(join(projectRoot, path)).isDirectory() ? sourcesBelow(projectRoot, path) : [path],
    );
  const files = new Map(paths.map((path) => [path, read(path)]));
  files.set('package.json', workspaceManifest());
  // Package managers leave out a lockfile in the root, whatever `files` says.
  files.set('pnpm-lock.yaml', read('tools/launch/package/pnpm-lock.yaml'));
  return files;
}
