// Finds the files and packages that a function imports. It reads no syntax, so it may find too many, such as
// one in a comment. The server keeps only those that are imported.
import { posix } from 'node:path';
import { failureOf } from './command-failure.mjs';
import { CODE_EXTENSIONS } from './folder-layout.mjs';

const IMPORT =
  /\b(?:from|import|require)(?:[\s(]|\/\*(?:[^*]|\*(?!\/)){0,500}\*\/|\/\/.*\n)*(['"`])([^'"`\n]+)\1/gu;
const EXTENSIONS = [...CODE_EXTENSIONS, '.json'];

/**
 * The files that an import may mean. TypeScript imports `money.ts` as `money.js`.
 *
 * @param {string} path
 */
const meaningsOf = (path) => [
  path,
  path.replace(/\.([cm]?)js$/u, '.$1ts'),
  ...EXTENSIONS.flatMap((ending) => [path + ending, posix.join(path, `index${ending}`)]),
];

/**
 * @param {import('./folder-reader.mjs').FolderReader} reader
 * @param {string} entry the path of the function's source
 * @returns {{ files: Map<string, string>, packages: Set<string> }} files by their path from the source
 */
export function importsOf(reader, entry) {
  /** @type {Map<string, string>} */
  const files = new Map();
  /** @type {Set<string>} */
  const packages = new Set();
  /** @param {string} file */
  const add = (file) => {
    const path = posix.join(posix.dirname(entry), file);
    if (files.has(file) || reader.kindOf(path) !== 'file') return;
    try {
      files.set(file, reader.text(path));
    } catch (error) {
      // A picture that a comment names is no mistake.
      if (EXTENSIONS.includes(posix.extname(file))) throw failureOf(error);
    }
  };
  /**
   * @param {string} file
   * @param {string} text
   */
  const scan = (file, text) => {
    for (const [, , specifier = ''] of text.matchAll(IMPORT)) {
      if (/^\.\.?(?:\/|$)/u.test(specifier))
        meaningsOf(posix.join(posix.dirname(file), specifier)).forEach(add);
      else packages.add(specifier.split('/', specifier.startsWith('@') ? 2 : 1).join('/'));
    }
  };
  scan('.', reader.text(entry));
  // The loop also visits the files that it adds.
  for (const [file, text] of files) scan(file, text);
  return { files, packages };
}
