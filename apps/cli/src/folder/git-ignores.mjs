// Reads `.gitignore` files, by which a project says that a file stays on this computer.
// `git check-ignore` would need git and a repository, which a folder in a container or a tarball lacks.
import { existsSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, posix, relative, resolve, sep } from 'node:path';
import ignore from 'ignore';

/** @typedef {import('./folder-reader.mjs').FolderReader} FolderReader */

/**
 * A matcher for the paths that are `depth` folders below the rules. The library would also report a path
 * whose folder is ignored, so further rules take those folders back.
 *
 * @param {readonly string[]} texts of which the last rule that fits wins
 * @param {number} depth
 */
function matcherOf(texts, depth) {
  const folders = Array.from({ length: depth }, (_, at) => `!/${'*/'.repeat(at + 1)}`);
  const matcher = ignore({ ignorecase: false, allowRelativePaths: true });
  for (const text of texts) matcher.add(text);
  return matcher.add(folders);
}

/** @param {string} file */
const textIfFile = (file) =>
  statSync(file, { throwIfNoEntry: false })?.isFile() ? readFileSync(file, 'utf8') : '';

/**
 * The text of the repository's own list. In a worktree or a submodule, `.git` is a file that leads to it.
 *
 * @param {string} repository
 */
function excludeListOf(repository) {
  const linked = /^gitdir: (.+)/u.exec(textIfFile(join(repository, '.git')))?.[1];
  const own = resolve(repository, linked ?? '.git');
  if (!statSync(own, { throwIfNoEntry: false })?.isDirectory()) return '';
  return textIfFile(resolve(own, textIfFile(join(own, 'commondir')).trim(), 'info/exclude'));
}

/**
 * The top folder of the repository, or else the folder itself.
 *
 * @param {string} folder
 */
function repositoryOf(folder) {
  for (let top = folder; top !== dirname(top); top = dirname(top))
    if (existsSync(join(top, '.git'))) return top;
  return folder;
}

/**
 * A test of whether a rule ignores the file or folder itself. The caller asks about the folders above it.
 *
 * @param {FolderReader} reader
 * @returns {(path: string, isFolder: boolean) => boolean}
 */
function gitIgnoresIn(reader) {
  const root = resolve(reader.folder);
  const repository = repositoryOf(root);
  const excluded = excludeListOf(repository);
  const above = relative(repository, root).split(sep).filter(Boolean);
  /** @type {Map<string, ReturnType<typeof matcherOf>>} */
  const known = new Map();
  /**
   * @param {readonly string[]} steps from the repository to a folder
   * @param {number} depth
   */
  const matcherIn = (steps, depth) => {
    const file = posix.relative(posix.join('/', ...above), posix.join('/', ...steps, '.gitignore'));
    const read = () => (reader.kindOf(file) === 'file' ? reader.bytes(file).toString() : '');
    const key = `${depth} ${file}`;
    const matcher =
      known.get(key) ?? matcherOf([steps.length === 0 ? excluded : '', read()], depth);
    known.set(key, matcher);
    return matcher;
  };
  return (path, isFolder) => {
    const steps = [...above, ...path.split('/')];
    const verdicts = steps.map((_step, at) =>
      matcherIn(steps.slice(0, at), steps.length - at - 1).test(
        `${steps.slice(at).join('/')}${isFolder ? '/' : ''}`,
      ),
    );
    // The nearest .gitignore with a rule that fits wins.
    return verdicts.findLast(({ ignored, unignored }) => ignored || unignored)?.ignored === true;
  };
}

/**
 * {@link gitIgnoresIn} for the data of a function. The rules of a generated folder ignore its code too, and
 * so say nothing of its data.
 *
 * @param {FolderReader} reader
 * @param {string} entry the function's source
 * @returns {ReturnType<typeof gitIgnoresIn>}
 */
export function gitIgnoresDataOf(reader, entry) {
  const isIgnored = gitIgnoresIn(reader);
  return isIgnored(entry, false) ? () => false : isIgnored;
}
