// Reads `.gitignore` files, by which a project says that a file stays on this computer.
import { existsSync } from 'node:fs';
import { dirname, join, posix, relative, resolve, sep } from 'node:path';
import { sourceOf } from './path-patterns.mjs';

/**
 * @typedef {import('./folder-reader.mjs').FolderReader} FolderReader
 * @typedef {{ pattern: RegExp, isNegated: boolean, isForFolders: boolean }} Rule
 */

/** Git's patterns have these beyond those of stormglass.json: an escape, any character, and a class. */
const FURTHER_SIGNS = /(\\.|\?|\[[!^]?[\w.-]+\])/u;

/** @param {string} sign */
function sourceOfSign(sign) {
  if (sign === '?') return '[^/]';
  if (sign.startsWith('[')) return sign.replace('[!', '[^');
  return `\\u{${sign.codePointAt(1)?.toString(16)}}`;
}

/**
 * @param {string} line
 * @returns {Rule[]} none for a comment, or for a pattern that matches nothing
 */
function rulesOf(line) {
  const [, negation, glob = '', slash] = /^(!?)(.*?)(\/?)(?<!\\)\s*$/u.exec(line) ?? [];
  if (glob === '' || line.startsWith('#')) return [];
  const source = glob
    .replace(/^\//u, '')
    .split(FURTHER_SIGNS)
    .map((part, at) => (at % 2 === 0 ? sourceOf(part) : sourceOfSign(part)))
    .join('');
  try {
    const pattern = new RegExp(`${glob.includes('/') ? '^' : '(?:^|/)'}${source}$`, 'u');
    return [{ pattern, isNegated: negation === '!', isForFolders: slash === '/' }];
  } catch {
    return [];
  }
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
export function gitIgnoresIn(reader) {
  const root = resolve(reader.folder);
  const above = relative(repositoryOf(root), root).split(sep).filter(Boolean);
  /** @type {Map<string, readonly Rule[]>} */
  const known = new Map();
  /** @param {readonly string[]} steps from the repository to a folder */
  const rulesIn = (steps) => {
    const file = posix.relative(posix.join('/', ...above), posix.join('/', ...steps, '.gitignore'));
    const read = () => (reader.kindOf(file) === 'file' ? reader.bytes(file).toString() : '');
    const rules = known.get(file) ?? read().replace('\uFEFF', '').split(/\r?\n/u).flatMap(rulesOf);
    known.set(file, rules);
    return rules;
  };
  return (path, isFolder) => {
    const steps = [...above, ...path.split('/')];
    const fitting = steps.flatMap((_step, at) =>
      rulesIn(steps.slice(0, at)).filter(
        ({ pattern, isForFolders }) =>
          (isFolder || !isForFolders) && pattern.test(steps.slice(at).join('/')),
      ),
    );
    return fitting.at(-1)?.isNegated === false;
  };
}
