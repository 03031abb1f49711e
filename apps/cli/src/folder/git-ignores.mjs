// Reads `.gitignore` files, by which a project says that a file stays on this computer.
// `git check-ignore` would need git and a repository, which a folder in a container or a tarball lacks.
import { existsSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, posix, relative, resolve, sep } from 'node:path';
import { sourceOf } from './path-patterns.mjs';

/**
 * @typedef {import('./folder-reader.mjs').FolderReader} FolderReader
 * @typedef {{ pattern: RegExp, isNegated: boolean, isForFolders: boolean }} Rule
 */

/** Git's patterns have these beyond those of stormglass.json: an escape, any character, and a class. */
const EXTENDED_WILDCARDS = /(\\.|\?|\[[!^]?\]?(?:\[:[a-z]+:\]|\\.|[^\\\]])*\])/u;
const CLASS_MEMBERS = /\[:(?<name>[a-z]+):\]|\\?(?<from>.)(?:-\\?(?<to>.))?/gu;

/** Git's named classes have only ASCII. */
const NAMED_CLASSES = new Map([
  ['alnum', 'A-Za-z0-9'],
  ['alpha', 'A-Za-z'],
  ['blank', String.raw` \t`],
  ['cntrl', String.raw`\x00-\x1f\x7f`],
  ['digit', '0-9'],
  ['graph', '!-~'],
  ['lower', 'a-z'],
  ['print', ' -~'],
  ['punct', String.raw`!-\/:-@\[-\x60\{-~`],
  ['space', String.raw` \t\n\r`],
  ['upper', 'A-Z'],
  ['xdigit', '0-9A-Fa-f'],
]);

/** @param {string} character */
const literal = (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`;

/** @param {string} sign */
function sourceOfSign(sign) {
  if (sign === '?') return '[^/]';
  if (!sign.startsWith('[')) return literal(sign.slice(1));
  const isNegated = /^\[[!^]/u.test(sign);
  const members = Array.from(sign.slice(isNegated ? 2 : 1, -1).matchAll(CLASS_MEMBERS), (found) => {
    const { name, from = '', to = from } = found.groups ?? {};
    if (name !== undefined) return NAMED_CLASSES.get(name) ?? '';
    return `${literal(from)}-${literal(to < from ? from : to)}`;
  });
  return `(?!/)[${isNegated ? '^' : ''}${members.join('')}]`;
}

/**
 * @param {string} line
 * @returns {Rule[]} none for a comment or an empty line
 */
function rulesOf(line) {
  const [, negation, glob = '', slash] = /^(!?)(.*?)(\/?)(?<!\\)\s*$/u.exec(line) ?? [];
  if (glob === '' || line.startsWith('#')) return [];
  const source = glob
    .replace(/^\//u, '')
    .split(EXTENDED_WILDCARDS)
    .map((part, at) => (at % 2 === 0 ? sourceOf(part) : sourceOfSign(part)))
    .join('');
  const pattern = new RegExp(`${glob.includes('/') ? '^' : '(?:^|/)'}${source}$`, 'u');
  return [{ pattern, isNegated: negation === '!', isForFolders: slash === '/' }];
}

/** @param {string} text */
const rulesOfFile = (text) =>
  text
    .replace('\uFEFF', '')
    .split(/\r?\n/u)
    .flatMap((line) => rulesOf(line));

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
  const excluded = rulesOfFile(excludeListOf(repository));
  const above = relative(repository, root).split(sep).filter(Boolean);
  /** @type {Map<string, readonly Rule[]>} */
  const known = new Map();
  /** @param {readonly string[]} steps from the repository to a folder */
  const rulesIn = (steps) => {
    const file = posix.relative(posix.join('/', ...above), posix.join('/', ...steps, '.gitignore'));
    const read = () => (reader.kindOf(file) === 'file' ? reader.bytes(file).toString() : '');
    // The last rule that fits wins, so each .gitignore wins over the repository's own list.
    const rules = known.get(file) ?? [
      ...(steps.length === 0 ? excluded : []),
      ...rulesOfFile(read()),
    ];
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
