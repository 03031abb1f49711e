// The files on which a test's result depends, so that `--changed` can leave out what has passed before.
//
// Imports alone would miss the built apps and every program that is started by its path. So a test depends
// on whole packages, and on whatever their code names by a relative path: pages, lessons, recorded data.
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { digest, filesBelow } from '../launch/when-changed.mjs';

const TEST_FILE = /\.(?:test|spec)\.tsx?$/u;
const CODE_FILE = /\.(?:tsx?|m?js)$/u;
/** A quoted path that begins with `./` or `../`, up to its end, a query or the `*` of a glob. */
const RELATIVE_PATH = /(?<=['"`])\.\.?\/[\w./-]+(?=['"`*?])/gu;

/** @param {string} file */
export const isTestFile = (file) => TEST_FILE.test(file);

/** The files of a checkout, each read once. All paths are relative to its root. */
export class Checkout {
  #root;
  /** @type {Map<string, Buffer>} */
  #contents = new Map();
  /** @type {Map<string, readonly string[]>} */
  #named = new Map();
  /** @type {Map<string, string>} */
  #digests = new Map();
  /** @type {Map<string, readonly string[]>} */
  #below = new Map();
  #fileSet;
  /** @type {readonly string[]} */
  files;

  /** @param {string} root */
  constructor(root) {
    this.#root = root;
    this.files = filesBelow(root, '.');
    this.#fileSet = new Set(this.files);
  }

  /** @param {string} file */
  read(file) {
    const contents = this.#contents.get(file) ?? readFileSync(join(this.#root, file));
    this.#contents.set(file, contents);
    return contents;
  }

  /** @param {string} folder */
  below(folder) {
    const prefix = `${folder}/`;
    const files = this.#below.get(folder) ?? this.files.filter((file) => file.startsWith(prefix));
    this.#below.set(folder, files);
    return files;
  }

  /** @param {Iterable<string>} files */
  digestOf(files) {
    return digest([...new Set(files)].toSorted(), (file) => {
      const own = this.#digests.get(file) ?? digest([file], () => this.read(file));
      this.#digests.set(file, own);
      return own;
    });
  }

  /**
   * The folders with all workspace packages that they depend on, directly or not.
   *
   * @param {readonly string[]} folders
   */
  withDependencies(folders) {
    const all = new Set(folders);
    for (const folder of all) {
      if (!this.#fileSet.has(`${folder}/package.json`)) continue;
      const { dependencies, devDependencies } = JSON.parse(
        String(this.read(`${folder}/package.json`)),
      );
      for (const name of Object.keys({ ...dependencies, ...devDependencies })) {
        if (name.startsWith('@stormglass/')) all.add(name.replace('@stormglass', 'packages'));
      }
    }
    return [...all];
  }

  /**
   * The files with all that they name by relative paths, directly or not, but without other tests.
   *
   * @param {readonly string[]} files
   */
  withNamedFiles(files) {
    const all = new Set(files);
    for (const file of all) {
      for (const named of this.#namedBy(file)) if (!isTestFile(named)) all.add(named);
    }
    return [...all];
  }

  /** @param {string} file */
  #namedBy(file) {
    if (!CODE_FILE.test(file)) return [];
    const named = this.#named.get(file) ?? this.#resolve(file);
    this.#named.set(file, named);
    return named;
  }

  /** @param {string} file */
  #resolve(file) {
    return (String(this.read(file)).match(RELATIVE_PATH) ?? [])
      .map((path) => join(dirname(file), path).replace(/\/$/u, ''))
      .flatMap((path) => (this.#fileSet.has(path) ? [path] : this.below(path)));
  }
}
