// Finds the data beside Python functions that have no folder of their own. Such a function gets only the
// texts that its code names, so one that lists a folder would find it empty.
import { posix } from 'node:path';
import { isScript, LISTS } from './folder-layout.mjs';

/** @typedef {import('./python-files.mjs').PythonFiles} PythonFiles */

/** Code, notes, tests, and the files of tools. */
const NO_DATA = new RegExp(
  String.raw`\.(?:py|pyi|md|lock)$|(?:^|/)(?:tests?|LICENSE|Makefile|Dockerfile|requirements.*\.txt|` +
    String.raw`(?:pyproject|pylock)\.toml|(?:stormglass|package|package-lock|tsconfig)\.json)$`,
  'u',
);

/**
 * @param {import('./folder-reader.mjs').FolderReader} reader
 * @param {readonly PythonFiles[]} python
 * @param {readonly string[]} sent the paths that the deploy sends
 * @param {ReadonlySet<string>} ownFolders those of the functions of both languages
 * @returns {string[]} the files, and the folders of which nothing is sent
 */
export function findUnsentData(reader, python, sent, ownFolders) {
  /** @type {(path: string) => string[]} */
  const unsentAt = (written) => {
    const path = posix.normalize(written);
    const isKnown =
      [...LISTS, 'indexes', 'lib'].includes(path) || ownFolders.has(path) || sent.includes(path);
    if (
      isKnown ||
      NO_DATA.test(path) ||
      isScript(path) ||
      python.some((one) => one.accountsFor(path) || one.tellsOf(path))
    )
      return [];
    if (reader.kindOf(path) !== 'folder') return [path];
    if (sent.some((one) => one.startsWith(`${path}/`))) return reader.list(path).flatMap(unsentAt);
    return reader.filesBelow(path).some((one) => unsentAt(one).length > 0) ? [path] : [];
  };
  const shared = new Set(
    python.flatMap(({ folder, hasOwnFolder }) => (hasOwnFolder ? [] : folder)),
  );
  return [...shared].flatMap((folder) => reader.list(folder).flatMap(unsentAt));
}
