// The copy of the package that runs: in the user's cache folder, named after its contents.
//
// It is built under a name of its own and renamed when it is whole. So an interrupted first start leaves
// nothing that looks ready, and two at once need no lock.
import { existsSync, mkdirSync, mkdtempSync, renameSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, isAbsolute, join } from 'node:path';
import { endingSignal, exitCode, startProcess } from '../child-process.mjs';
import { NODE_BINARY } from '../toolchain.mjs';
import { digest } from '../when-changed.mjs';
import { BUILT_SERVER, BUILT_STUDIO } from '../workspace.mjs';
import { manifest, packageFiles } from './package-files.mjs';
import { discard, keepInUse, removeUnused, UNFINISHED_PREFIX } from './unused-copies.mjs';

export function cacheFolder() {
  // The XDG specification has a relative path ignored.
  const given = process.env['XDG_CACHE_HOME'] ?? '';
  return join(isAbsolute(given) ? given : join(homedir(), '.cache'), 'stormglass');
}

/**
 * Programs that free disk space remove `node_modules` and `dist` wherever they find them.
 *
 * @param {string} copy
 */
function isWhole(copy) {
  const parts = [NODE_BINARY, BUILT_SERVER, BUILT_STUDIO, 'node_modules/.pnpm'];
  return parts.every((path) => existsSync(join(copy, path)));
}

/**
 * @param {ReadonlyMap<string, Buffer>} files
 * @param {string} folder
 */
async function build(files, folder) {
  for (const [path, contents] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), contents);
  }
  const builder = startProcess(process.execPath, ['tools/launch/package/build-copy.mjs'], {
    cwd: folder,
    stdio: ['ignore', 'inherit', 'inherit'],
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
 */
async function install(files, copy) {
  const cache = dirname(copy);
  mkdirSync(cache, { recursive: true });
  removeUnused(cache);
  const unfinished = mkdtempSync(join(cache, UNFINISHED_PREFIX));
  process.once('exit', () => discard(unfinished));
  console.log(`  The first start installs into ${copy}`);
  await build(files, unfinished);
  if (existsSync(copy) && !isWhole(copy)) discard(copy);
  try {
    renameSync(unfinished, copy);
  } catch (error) {
    if (!isWhole(copy)) throw error;
    // Another first start was faster.
    discard(unfinished);
  }
}

/** The folder of a copy that is ready to run. */
export async function ensureCopy() {
  const files = packageFiles();
  // Two commits have the same version, and two kinds of machine may share a home folder.
  const contents = digest([...files.keys()], (path) => files.get(path) ?? '').slice(0, 12);
  const name = [manifest.version, process.platform, process.arch, contents].join('-');
  const copy = join(cacheFolder(), name);
  if (!isWhole(copy)) await install(files, copy);
  keepInUse(copy);
  return copy;
}
