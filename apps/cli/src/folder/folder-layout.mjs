// What the paths in a folder of functions mean (docs/reference/cli.md). They have forward slashes, and begin
// at the folder.
import { posix } from 'node:path';

export const BUNDLE_FORMAT = 2;
export const SETTINGS_FILE = 'stormglass.json';
export const MANIFEST_FILE = 'package.json';
export const REQUIREMENTS_FILE = 'requirements.txt';
export const PROJECT_FILE = 'pyproject.toml';

export const LISTS = ['functions', 'dags', 'triggers'];

const INDEX_BYTES_MAX = 8_192;

/**
 * Whether a file of `indexes/` is meant as an index. A project may keep other files there, such as those of a
 * search engine.
 *
 * @param {{ sizeOf(path: string): number, bytes(path: string): Buffer }} reader
 * @param {string} path
 */
export const isIndexFile = (reader, path) =>
  reader.sizeOf(path) <= INDEX_BYTES_MAX &&
  /"prefix"\s*:|^\W*\{\s*"fields"\s*:\s*\[\s*"/u.test(
    reader.bytes(path).toString().replaceAll('\0', ''),
  );

const CODE_EXTENSIONS = ['.js', '.ts', '.mjs', '.cjs', '.mts', '.cts'];

/** Hidden files, editors' backups, tests, declarations and installed packages. */
const IGNORED = /^[.#~]|~$|\.(?:d|test|spec)\.[cm]?[jt]s$|^(?:node_modules|__\w+__)$/u;

/** @param {string} name of a file or a folder */
export const isIgnored = (name) => IGNORED.test(name);

/**
 * Whether a JSON file is one of settings, which may have comments.
 *
 * @param {string} path
 */
export const mayHaveComments = (path) =>
  !/^(?:dags|triggers|indexes)\/|(?:^|\/)package(?:-lock)?\.json$/u.test(path);

/** @param {string} path */
export function languageOf(path) {
  if (path.endsWith('.py')) return 'python';
  return /\.(?:[cm]?ts|tsx)$/u.test(path) ? 'typescript' : 'javascript';
}

/** @param {string} path */
export const isScript = (path) => /\.[cm]?[jt]sx?$/iu.test(path);

/** @param {string} path */
export const isPythonTest = (path) => /(?:^|\/)(?:test_[^/]*|[^/]*_test|conftest)\.py$/u.test(path);

/**
 * The name of the function whose source is at this path, if it is such a path.
 *
 * @param {string} path
 */
export function functionAt(path) {
  const name = /^functions\/([^/]+)(?:(?:\/index)?\.[cm]?[jt]s|(?:\/main)?\.py)$/u.exec(path)?.[1];
  const isHelper = isPythonTest(path) || /\/_[^/]*\.py$/u.test(path);
  return isHelper || path.split('/').some(isIgnored) ? undefined : name;
}

/**
 * All paths at which the source of a function may be.
 *
 * @param {string} name
 */
export const entryPathsOf = (name) =>
  [...CODE_EXTENSIONS.flatMap((ending) => [ending, `/index${ending}`]), '.py', '/main.py']
    .map((ending) => `functions/${name}${ending}`)
    .filter((path) => functionAt(path) === name);

export const IMPORTED_EXTENSIONS = [...CODE_EXTENSIONS, '.json'];

/**
 * The files that an import may mean, in the server's order. TypeScript imports `money.ts` as `money.js`.
 *
 * @param {string} written
 */
export function meaningsOf(written) {
  const path = written.replace(/\?raw$/u, '');
  return [
    path,
    ...IMPORTED_EXTENSIONS.map((ending) => path + ending),
    path.replace(/\.([cm]?)js$/u, '.$1ts'),
    ...IMPORTED_EXTENSIONS.map((ending) => posix.join(path, `index${ending}`)),
    ...['.tsx', '.jsx', '/index.tsx', '/index.jsx'].map((ending) => posix.normalize(path + ending)),
    path.replace(/\.js$/u, '.tsx'),
  ];
}

/**
 * The TypeScript files that compile to this file.
 *
 * @param {string} path
 */
export function sourcesOf(path) {
  const [, stem, kind = ''] = /^(.*)\.([cm]?)jsx?$/u.exec(path) ?? [];
  if (stem === undefined) return [];
  return kind === '' ? [`${stem}.ts`, `${stem}.tsx`] : [`${stem}.${kind}ts`];
}

/** @param {string} specifier */
export const packageNameOf = (specifier) =>
  specifier.split('/', specifier.startsWith('@') ? 2 : 1).join('/');

/**
 * pip's name of a package, without extras.
 *
 * @param {string} name
 */
export const normalName = (name) =>
  name
    .replace(/\[.*/u, '')
    .toLowerCase()
    .replaceAll(/[-_.]+/gu, '-');
