// Finds the files and the packages that a Python function is sent with.
import { posix } from 'node:path';
import { CommandFailure } from '../base/command-failure.mjs';
import { isPythonTest, LISTS, normalName, REQUIREMENTS_FILE } from './folder-layout.mjs';
import { nearestRequirements, Requirements } from './requirements.mjs';

/** @typedef {import('./folder-reader.mjs').FolderReader} FolderReader */

const IMPORT =
  /(?:^|[;:])[ \t]*(?:from[ \t]+\.?(\w+)[\w.]*[ \t]+import\b|import[ \t]+([\w., \t]+))/gmu;
const QUOTED_FILE = /(["'])([\w./ -]+\.\w+)\1/gu;

/** @param {string} source */
const modulesImportedBy = (source) =>
  Array.from(source.matchAll(IMPORT)).flatMap(
    ([, from, list = '']) => from ?? list.split(',').flatMap((one) => /\w+/u.exec(one) ?? []),
  );

export class PythonFiles {
  #reader;
  #entry;
  #folder;
  /** @type {Map<string, string>} The texts, by their path from the source. */
  files = new Map();

  /**
   * @param {FolderReader} reader
   * @param {string} entry
   * @param {Record<string, unknown>} packages those of stormglass.json, which win
   * @param {import('./markers.mjs').PythonTarget} target
   */
  constructor(reader, entry, packages, target) {
    this.#reader = reader;
    this.#entry = entry;
    this.#folder = posix.dirname(entry);
    this.requirements = new Requirements(reader, nearestRequirements(reader, entry), target);
    const own = new Set(Object.keys(packages).map(normalName));
    /** @type {Map<string, unknown>} */
    this.ranges = new Map([
      ...this.requirements.ranges.filter(([name]) => !own.has(normalName(name))),
      ...Object.entries(packages),
    ]);
    this.#follow(entry);
    // Sending all of functions/ would change each function with every other.
    if (!['.', ...LISTS].includes(this.#folder)) this.#addModules(this.#folder);
    // As in Python, a package beside the source hides the shared one.
    if (reader.kindOf(posix.join(this.#folder, 'lib')) !== 'folder') this.#addModules('lib');
  }

  /** @param {string} file one of `files`, or empty for the source */
  pathOf(file) {
    return file === '' ? this.#entry : posix.join(this.#folder, file);
  }

  /** @param {string} folder */
  #addModules(folder) {
    for (const path of this.#reader.filesBelow(folder))
      if (path.endsWith('.py') && !isPythonTest(path)) this.#add(posix.normalize(path));
  }

  /** @param {string} path */
  #add(path) {
    const file = posix.relative(this.#folder, path);
    if (path === this.#entry || this.files.has(file) || this.#reader.kindOf(path) !== 'file')
      return;
    this.files.set(file, this.#reader.text(path));
    if (path.endsWith('.py')) this.#follow(path);
  }

  /**
   * Adds the modules beside the source that a file imports, and the data beside itself that it names.
   *
   * @param {string} path
   */
  #follow(path) {
    const source = this.#reader.text(path);
    for (const name of modulesImportedBy(source)) {
      this.#add(posix.join(this.#folder, `${name}.py`));
      const folder = posix.join(this.#folder, name);
      // The folder of a function may be named like the package that it is about.
      if (this.#reader.kindOf(`${folder}/main.py`) === 'none') this.#addModules(folder);
    }
    for (const [, , name = ''] of source.matchAll(QUOTED_FILE)) {
      const isHidden = name.split('/').some((part) => /^\.[^/]/u.test(part));
      const named = posix.join(path, '..', name);
      if (!isHidden && name !== REQUIREMENTS_FILE && this.#isText(named)) this.#add(named);
    }
  }

  /** @param {string} path */
  #isText(path) {
    if (path.endsWith('.py') || this.#reader.kindOf(path) !== 'file') return false;
    try {
      if (!this.#reader.text(path).includes('\0')) return true;
    } catch (error) {
      if (!(error instanceof CommandFailure)) throw error;
    }
    this.requirements.remarks.add(`${path} is not deployed: it is no text. Keep it in a key.`);
    return false;
  }
}
