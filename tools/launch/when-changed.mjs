// Work that is done again only when the files it is made from have changed: an installation, a build.
//
// What they contain decides. Reading a thousand files takes longer than everything else the launcher does,
// so it reads them only when one looks different from when they were last read.
import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';

const generatedFolders = new Set(['node_modules', 'dist', '.cache']);

/**
 * Files below a folder in a fixed order, without tests; a missing folder has none.
 *
 * @param {string} root
 * @param {string} folder path from the root, as those of the files
 * @returns {string[]}
 */
export function sourcesBelow(root, folder) {
  const absolute = join(root, folder);
  if (!existsSync(absolute)) return [];
  return readdirSync(absolute, { withFileTypes: true })
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) {
        return generatedFolders.has(entry.name) ? [] : sourcesBelow(root, path);
      }
      return /\.test\.tsx?$/u.test(entry.name) ? [] : [path];
    });
}

/**
 * @param {readonly string[]} files
 * @param {(file: string) => string | Buffer} describe
 */
export function digest(files, describe) {
  const hash = createHash('sha256');
  for (const file of files) hash.update(`${file}\0`).update(describe(file)).update('\0');
  return hash.digest('hex');
}

/**
 * Changes with every change of the file, also when somebody sets its time back.
 *
 * @param {string} file
 */
function looksOf(file) {
  const { ino, size, mtimeMs, ctimeMs } = statSync(file);
  return [ino, size, mtimeMs, ctimeMs].join(' ');
}

/**
 * @typedef {object} Made all paths are from the root
 * @property {string} root
 * @property {readonly string[]} files what the work reads
 * @property {string} result what it makes
 * @property {string} stampFile where its last success is noted
 */

/**
 * False when the work had to be done and failed; it is tried again the next time.
 *
 * @param {Made} made
 * @param {() => Promise<boolean>} work
 */
export async function whenChanged({ root, files, result, stampFile }, work) {
  const stampPath = join(root, stampFile);
  const isThere = existsSync(join(root, result)) && existsSync(stampPath);
  const [contentsThen, looksThen] = isThere ? readFileSync(stampPath, 'utf8').split('\n') : [];
  // Before the contents: what changes meanwhile looks different the next time.
  const looks = digest(files, (file) => looksOf(join(root, file)));
  if (looks === looksThen) return true;
  const contents = digest(files, (file) => readFileSync(join(root, file)));
  if (contents !== contentsThen) {
    // Work that fails, or is ended half-way, may leave half of a result.
    rmSync(stampPath, { force: true });
    if (!(await work())) return false;
  }
  mkdirSync(dirname(stampPath), { recursive: true });
  writeFileSync(stampPath, `${contents}\n${looks}`);
  return true;
}
