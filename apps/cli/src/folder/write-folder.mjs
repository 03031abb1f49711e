// Writes the files of an export, and nothing outside its folder.
import { lstatSync, mkdirSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { unreadable } from '../base/command-failure.mjs';
import { FolderReader } from './folder-reader.mjs';

/**
 * @typedef {import('./folder-reader.mjs').Blob} Blob
 * @typedef {import('./plan-folder.mjs').Content} Content
 * @typedef {{ files: ReadonlyMap<string, Content>, replaced: readonly string[] }} Plan
 */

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
 * @param {FolderReader} reader
 * @param {string} file
 * @param {Buffer | Blob} content
 */
export function holds(reader, file, content) {
  const size = Buffer.isBuffer(content) ? content.length : content.bytes;
  if (reader.kindOf(file) !== 'file' || reader.sizeOf(file) !== size) return false;
  return Buffer.isBuffer(content)
    ? reader.bytes(file).equals(content)
    : reader.blob(file).sha256 === content.sha256;
}

/**
 * The files that do not have their content yet.
 *
 * @param {string} folder
 * @param {Plan} plan
 */
function lackingIn(folder, { files }) {
  const reader = new FolderReader(folder);
  // Reading drops one byte order mark, so a string that begins with one needs two.
  return Array.from(files, ([file, content]) => ({
    file,
    content:
      typeof content === 'string' ? Buffer.from(content.replace(/^\uFEFF/u, '$&$&')) : content,
  })).filter(({ file, content }) => !holds(reader, file, content));
}

/**
 * Like `lackingIn`, and refuses a plan that would change anything outside the folder.
 *
 * @param {string} folder
 * @param {Plan} plan
 */
function changesIn(folder, plan) {
  mkdirSync(join(folder, 'functions'), { recursive: true });
  const root = join(realpathSync(folder), sep);
  const changed = lackingIn(folder, plan);
  for (const file of [...changed.map((one) => one.file), ...plan.replaced]) {
    if (`${realPathOf(join(folder, file))}${sep}`.startsWith(root)) continue;
    throw unreadable('A link leads this path out of the folder. Nothing was written.', { file });
  }
  return changed;
}

/**
 * The files that `writeFolder` would change or remove.
 *
 * @param {string} folder
 * @param {Plan} plan
 */
export const filesChangedBy = (folder, plan) => [
  ...lackingIn(folder, plan).map(({ file }) => file),
  ...plan.replaced,
];

/**
 * The blobs to download before `writeFolder`.
 *
 * @param {string} folder
 * @param {Plan} plan
 */
export const blobsLackingIn = (folder, plan) =>
  changesIn(folder, plan).flatMap(({ file, content }) =>
    Buffer.isBuffer(content) ? [] : { ...content, file, path: join(folder, file) },
  );

/**
 * Leaves a file alone that has its content already, so that nothing that watches the folder wakes.
 *
 * @param {string} folder
 * @param {Plan} plan
 * @returns {string[]} the files that have changed
 */
export function writeFolder(folder, plan) {
  const changed = changesIn(folder, plan);
  for (const file of plan.replaced) rmSync(join(folder, file));
  for (const { file, content } of changed) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    if (Buffer.isBuffer(content)) writeFileSync(join(folder, file), content);
  }
  const [lost] = lackingIn(folder, plan);
  if (lost === undefined) return changed.map(({ file }) => file);
  const detail = 'Another file took its place: this disk is not case-sensitive.';
  throw unreadable(`${detail} Export to a .json file.`, { file: lost.file });
}
