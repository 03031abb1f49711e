// Finds the files and packages that a function imports. It reads no syntax, so it may find too many, such as
// one in a comment. The server keeps only those that are imported.
import { posix } from 'node:path';
import { failureOf } from './command-failure.mjs';
import { CODE_EXTENSIONS } from './folder-layout.mjs';

const IMPORT =
  /\b(?:from|import|require)(?:[\s(]|\/\*(?:[^*]|\*(?!\/)){0,500}\*\/|\/\/.*\n)*(['"`])([^'"`\n]+)\1/gu;
const NAMES_FOLDER = /\/(?!\.\.?\/)[^/]+\//u;
const OUT_AND_BACK = /\.\.\/(?!\.\.\/)[^/]+\//u;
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
   * A shared file may import back into the source's folder by a name which that folder has lost in an
   * export. The server, which knows no such name, follows the import in the same way.
   *
   * @param {string} file
   * @param {string} specifier
   */
  const follow = (file, specifier) => {
    const mayLeadBack = file.startsWith('../') && NAMES_FOLDER.test(specifier);
    for (
      let way = posix.join(posix.dirname(file), specifier);
      ;
      way = way.replace(OUT_AND_BACK, '')
    ) {
      const meanings = meaningsOf(way);
      meanings.forEach(add);
      if (!mayLeadBack || !OUT_AND_BACK.test(way) || meanings.some((one) => files.has(one))) return;
    }
  };
  /**
   * @param {string} file
   * @param {string} text
   */
  const scan = (file, text) => {
    for (const [, , specifier = ''] of text.matchAll(IMPORT)) {
      if (/^\.\.?(?:\/|$)/u.test(specifier)) follow(file, specifier);
      else packages.add(specifier.split('/', specifier.startsWith('@') ? 2 : 1).join('/'));
    }
  };
  scan('.', reader.text(entry));
  // The loop also visits the files that it adds.
  for (const [file, text] of files) scan(file, text);
  return { files, packages };
}
