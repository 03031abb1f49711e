// Decides which build of the test kit to use, and makes it if it is missing (docs/internals/adr/0001).
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { cacheFolder, copyFolderFor, isBuiltCopy } from '../package/cached-copy.mjs';
import { packageFiles } from '../package/package-files.mjs';
import { keepInUse } from '../package/unused-copies.mjs';
import { projectRoot } from '../toolchain.mjs';
import { BUILT_KIT, ensureKitBuilt, runsInPlace } from '../workspace.mjs';
import { withBuildLock } from '../build-lock.mjs';
import { endTogether } from '../child-process.mjs';
import { installKit } from './install-kit.mjs';

/** The kit in the user's cache folder. If the server has run, its copy has the kit already. */
async function ensureCachedKit() {
  const files = packageFiles();
  const kitOnly = copyFolderFor(files, 'kit');
  const built = [kitOnly, copyFolderFor(files)].find((copy) => existsSync(join(copy, BUILT_KIT)));
  if (built === undefined)
    await withBuildLock(`${kitOnly}.lock`, async () => {
      // Another process may have built it while this one waited.
      if (!existsSync(join(kitOnly, BUILT_KIT))) await installKit(files, kitOnly);
    });
  keepInUse(built ?? kitOnly);
  return join(built ?? kitOnly, BUILT_KIT);
}

/**
 * @param {unknown} error
 * @returns {never}
 */
function explainFileError(error) {
  if (!(error instanceof Error && 'syscall' in error)) throw error;
  throw new Error(
    `It cannot be written to ${cacheFolder()} (${error.message}). ` +
      'Set XDG_CACHE_HOME to a folder that you can write to, with 1 GB free.',
  );
}

/** Resolves to the path of a kit that was built from the sources of this package or checkout. */
export async function ensureKit() {
  if (runsInPlace()) {
    // Otherwise Ctrl-C would release the lock, and leave the build's programs running.
    endTogether({ withParent: false });
    await ensureKitBuilt();
  } else if (!isBuiltCopy()) return ensureCachedKit().catch(explainFileError);
  return join(projectRoot, BUILT_KIT);
}
