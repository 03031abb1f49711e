// Writes the files of an export, and nothing outside its folder.
import { lstatSync, mkdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { unreadable } from '../base/command-failure.mjs';

/**
 * Where a write to the path would end up, after all links; `undefined` behind a link to nothing.
 *
 * @param {string} path
 * @returns {string | undefined} the path itself, or its nearest parent that exists
 */
function realPathOf(path) {
  if (lstatSync(path, { throwIfNoEntry: false }) === undefined) return realPathOf(dirname(path));
  try {
    return realpathSync(path);
  } catch {
    return undefined;
  }
}

/**
 * @param {string} path
 * @param {Buffer} bytes
 */
function holds(path, bytes) {
  try {
    return readFileSync(path).equals(bytes);
  } catch {
    return false;
  }
}

/**
 * Leaves a file alone that has its text already, so that nothing that watches the folder wakes.
 *
 * @param {string} folder
 * @param {{ files: ReadonlyMap<string, string>, replaced: readonly string[] }} plan
 * @returns {string[]} the files that have changed
 */
export function writeFolder(folder, { files, replaced }) {
  mkdirSync(join(folder, 'functions'), { recursive: true });
  const root = join(realpathSync(folder), sep);
  // Reading drops one byte order mark, so a text that begins with one needs two.
  const wanted = Array.from(files, ([file, text]) => ({
    file,
    bytes: Buffer.from(text.replace(/^\uFEFF/u, '$&$&')),
  }));
  const changed = wanted.filter(({ file, bytes }) => !holds(join(folder, file), bytes));
  for (const file of [...changed.map((one) => one.file), ...replaced]) {
    if (`${realPathOf(join(folder, file))}${sep}`.startsWith(root)) continue;
    throw unreadable('A link leads this path out of the folder. Nothing was written.', { file });
  }
  for (const file of replaced) rmSync(join(folder, file));
  for (const { file, bytes } of changed) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), bytes);
  }
  const lost = wanted.find(({ file, bytes }) => !holds(join(folder, file), bytes));
  if (lost === undefined) return changed.map(({ file }) => file);
  const detail =
    'Another file took its place: this disk does not tell capitals from small letters.';
  throw unreadable(`${detail} Export to a .json file.`, { file: lost.file });
}
