// Repeats an installation or a build only when the contents of its input files have changed.
//
// Reading a thousand files would dominate the launcher's time, so contents are hashed only when some
// file's metadata has changed.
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

/** Folders that tools or a running server make. */
const GENERATED = new Set([
  'node_modules',
  'dist',
  'coverage',
  'test-results',
  'playwright-report',
  'stormglass-data',
  '__pycache__',
  '.cache',
  '.data',
  '.git',
  '.toolchain',
]);

/**
 * Files below a folder in a fixed order, without what is generated; a missing folder has none.
 *
 * @param {string} root
 * @param {string} folder path from the root, as those of the files
 * @returns {string[]}
 */
export function filesBelow(root, folder) {
  const absolute = join(root, folder);
  if (!existsSync(absolute)) return [];
  return readdirSync(absolute, { withFileTypes: true })
    .filter(({ name }) => !GENERATED.has(name) && !/\.(?:log|tsbuildinfo)$/u.test(name))
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) return filesBelow(root, path);
      return entry.isFile() ? [path] : [];
    });
}

/**
 * The same without tests.
 *
 * @param {string} root
 * @param {string} folder
 */
export const sourcesBelow = (root, folder) =>
  filesBelow(root, folder).filter((file) => !/\.test\.tsx?$/u.test(file));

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
 * A fingerprint of the file's metadata. Includes `ctime`, so resetting `mtime` does not hide an edit.
 *
 * @param {string} file
 */
function metadataOf(file) {
  const { ino, size, mtimeMs, ctimeMs } = statSync(file);
  return [ino, size, mtimeMs, ctimeMs].join(' ');
}

/**
 * @typedef {object} BuildStep all paths are relative to `root`
 * @property {string} root
 * @property {readonly string[]} files the inputs
 * @property {string} result the output
 * @property {string} stampFile where its last success is noted
 */

/**
 * Returns false if the work was needed and failed. The next call then tries again.
 *
 * @param {BuildStep} buildStep
 * @param {() => Promise<boolean>} work
 */
export async function whenChanged({ root, files, result, stampFile }, work) {
  const stampPath = join(root, stampFile);
  const isThere = existsSync(join(root, result)) && existsSync(stampPath);
  const [previousContents, previousMetadata] = isThere
    ? readFileSync(stampPath, 'utf8').split('\n')
    : [];
  // Read the metadata first, so that the next call notices an edit made while the contents are read.
  const metadata = digest(files, (file) => metadataOf(join(root, file)));
  if (metadata === previousMetadata) return true;
  const contents = digest(files, (file) => readFileSync(join(root, file)));
  if (contents !== previousContents) {
    // Work that fails, or is ended half-way, may leave half of a result.
    rmSync(stampPath, { force: true });
    if (!(await work())) return false;
  }
  mkdirSync(dirname(stampPath), { recursive: true });
  writeFileSync(stampPath, `${contents}\n${metadata}`);
  return true;
}
