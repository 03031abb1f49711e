// The patches that a folder's package.json applies to its packages: those of `patchedDependencies`, and those of
// patch-package. The lock files of pnpm and Yarn name their own.
import { posix } from 'node:path';
import { isObject } from '../base/user-text.mjs';
import { MANIFEST_FILE } from './folder-layout.mjs';
import { splitAtVersion } from './lock-files.mjs';

/**
 * @typedef {import('./folder-reader.mjs').FolderReader} FolderReader
 * @typedef {object} Patch
 * @property {string} file
 * @property {string} name of the package
 * @property {string | undefined} version absent if it is for any, or for a range
 * @property {string} [folder] the copy that gets it, whatever its version
 */

/** As `parent++@scope+name+1.0.0+001+why.dev.patch`. */
const PATCH_FILE = /^((?:.+\+\+)?(?:@[^+]+\+)?[^+]+)\+(\d+\.\d+\.\d[^+]*?)(?:\+.*|\.dev)?\.patch$/u;

/**
 * @param {FolderReader} reader
 * @param {string} folder
 * @returns {Patch[]}
 */
function ofPatchPackage(reader, folder) {
  const manifest = JSON.stringify(reader.object(posix.join(folder, MANIFEST_FILE)));
  if (!manifest.includes('patch-package')) return [];
  const own = /--patch-dir[= ](?:\\"|')?([^\s"'\\&;]+)/u.exec(manifest)?.[1] ?? 'patches';
  const paths = reader.list(posix.join(folder, own));
  return paths
    .flatMap((path) => [path, ...reader.list(path)])
    .flatMap((file) => {
      const [, way, version] = PATCH_FILE.exec(posix.basename(file)) ?? [];
      if (way === undefined) return [];
      const names = way.split('++').map((one) => one.replace('+', '/'));
      const copy = posix.join(folder, ...names.flatMap((name) => ['node_modules', name]));
      return { file, name: names.at(-1) ?? '', version, folder: copy };
    });
}

/**
 * @param {FolderReader} reader
 * @param {string} folder
 * @returns {Patch[]}
 */
export function patchesIn(reader, folder) {
  const { patchedDependencies, pnpm } = reader.object(posix.join(folder, MANIFEST_FILE));
  const declared = [patchedDependencies, isObject(pnpm) && pnpm['patchedDependencies']]
    .flatMap((table) => (isObject(table) ? Object.entries(table) : []))
    .map(([key, file]) => {
      const [name, version] = splitAtVersion(key);
      const isExact = /^\d+\.\d+\.\d\S*$/u.test(version);
      return {
        file: posix.join(folder, String(file)),
        name,
        version: isExact ? version : undefined,
      };
    });
  return [...declared, ...ofPatchPackage(reader, folder)];
}

/**
 * @param {string} imported
 * @param {string} name
 * @param {string} file the patch, or the lock file that names it
 */
export const patchedRefusal = (imported, name, file) =>
  `${imported === name ? name : `${imported} needs ${name}, which`} is patched (${file}), and the server would ` +
  'install it without the patch. Publish the patched package, or make it a workspace.';
