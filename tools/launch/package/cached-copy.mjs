// The runnable copy of the package, in the user's cache folder and named by a hash of its contents.
//
// The copy is built in a temporary folder and renamed when complete. An interrupted first start therefore
// leaves nothing that looks ready, and concurrent first starts need no lock.
import { existsSync, mkdirSync, mkdtempSync, renameSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, isAbsolute, join } from 'node:path';
import { endingSignal, exitCode, startProcess } from '../child-process.mjs';
import { NODE_BINARY, pnpmPath, projectRoot } from '../toolchain.mjs';
import { digest } from '../when-changed.mjs';
import { BUILT_LAB, BUILT_SERVER, BUILT_STUDIO } from '../workspace.mjs';
import { manifest, packageFiles } from './package-files.mjs';
import { discard, keepInUse, removeUnused, UNFINISHED_PREFIX } from './unused-copies.mjs';

export function cacheFolder() {
  // The XDG specification says to ignore a relative path.
  const configured = process.env['XDG_CACHE_HOME'] ?? '';
  return join(isAbsolute(configured) ? configured : join(homedir(), '.cache'), 'stormglass');
}

/**
 * Checks each part, because disk cleaners remove `node_modules` and `dist` wherever they find them.
 *
 * @param {string} copy
 */
function isComplete(copy) {
  const parts = [NODE_BINARY, BUILT_SERVER, BUILT_STUDIO, BUILT_LAB, 'node_modules/.pnpm'];
  return parts.every((path) => existsSync(join(copy, path)));
}

/** A container image is itself a built copy. A checkout is not: it still has pnpm, and may have changed. */
export const isBuiltCopy = () => isComplete(projectRoot) && !existsSync(pnpmPath);

/**
 * The folder in the cache for a build of these files.
 *
 * @param {ReadonlyMap<string, Buffer>} files
 * @param {string} variant the platform of a whole copy, or `kit` for the test kit alone
 */
export function copyFolderFor(files, variant = `${process.platform}-${process.arch}`) {
  // The version alone is not unique: commits share it, and different machines may share a home folder.
  const contents = digest([...files.keys()], (path) => files.get(path) ?? '').slice(0, 12);
  return join(cacheFolder(), [manifest.version, variant, contents].join('-'));
}

/**
 * Writes the files into a new folder in the cache, which is removed when this process exits.
 *
 * @param {ReadonlyMap<string, Buffer>} files
 */
export function unpackUnfinished(files) {
  const cache = cacheFolder();
  mkdirSync(cache, { recursive: true });
  removeUnused(cache);
  const folder = mkdtempSync(join(cache, UNFINISHED_PREFIX));
  process.once('exit', () => discard(folder));
  for (const [path, contents] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), contents);
  }
  return folder;
}

/**
 * @param {string} folder
 * @param {NodeJS.WriteStream} progress
 */
async function build(folder, progress) {
  const builder = startProcess(process.execPath, ['tools/launch/package/build-copy.mjs'], {
    cwd: folder,
    stdio: ['ignore', progress, 'inherit'],
  });
  const code = await exitCode(builder);
  if (endingSignal() !== undefined) process.exit(code);
  if (code === 0) return;
  console.error(
    'The first start needs npm, its registry and 1 GB of disk. The next one tries again.',
  );
  process.exit(code);
}

/**
 * @param {ReadonlyMap<string, Buffer>} files
 * @param {string} copy
 * @param {NodeJS.WriteStream} progress
 */
async function install(files, copy, progress) {
  const unfinished = unpackUnfinished(files);
  progress.write(`  The first start installs into ${copy}\n`);
  await build(unfinished, progress);
  if (existsSync(copy) && !isComplete(copy)) discard(copy);
  try {
    renameSync(unfinished, copy);
  } catch (error) {
    if (!isComplete(copy)) throw error;
    // Another first start was faster.
    discard(unfinished);
  }
}

/**
 * The folder of a copy that is ready to run.
 *
 * @param {NodeJS.WriteStream} progress takes the output of a first start
 */
export async function ensureCopy(progress = process.stdout) {
  if (isBuiltCopy()) return projectRoot;
  const files = packageFiles();
  const copy = copyFolderFor(files);
  if (!isComplete(copy)) await install(files, copy, progress);
  keepInUse(copy);
  return copy;
}
