// Reads a requirements.txt of pip as the `packages` of a function.
import { posix } from 'node:path';
import { unreadable } from '../base/command-failure.mjs';
import { REQUIREMENTS_FILE } from './folder-layout.mjs';
import { isMarkerTrue } from './markers.mjs';

/**
 * @typedef {import('./folder-reader.mjs').FolderReader} FolderReader
 * @typedef {{ file: string, line: number, column: number }} Place
 * @typedef {{ extras: string[], clauses: string[], place: Place }} Requirement
 */

const NAME = /^([a-z\d](?:[\w.-]*[a-z\d])?)\s*(?:\[([\w\s,.-]*)\])?\s*(.*)$/iu;
const CLAUSE = /^(?:===?|[<>]=?|[!~]=)v?\d[\w.*+!-]*$/u;
const INCLUDE = /^(-r|-c|--requirement|--constraint)[\s=]*(["']?)(.+)\2$/u;
const LOCATED = /^(?:-e|--editable|[./~\\]|[a-z]:\\)|:\/\/|@|\.(?:whl|zip|tar\.gz)$/iu;
/** These choose an index or a kind of file, which is up to the server's pip. */
const OPTION_OF_PIP = new RegExp(
  '^(?:-[if]|--(?:(?:extra-)?index-url|no-index|find-links|trusted-host|pre|' +
    String.raw`(?:no|only|prefer)-binary|require-hashes|use-feature)\b)`,
  'u',
);
const HASH = /\s--hash[\s=]+\S+/gu;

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

/**
 * The lines without comments, each joined with those that continue it.
 *
 * @param {string} text
 */
function* logicalLines(text) {
  let begun = { text: '', line: 1 };
  for (const [index, written] of [...text.split(/\r\n?|\n/u), ''].entries()) {
    const code = written.replace(/(?:^|\s)#.*/u, '').trimEnd();
    begun.text += code.replace(/\\$/u, '');
    if (code.endsWith('\\')) continue;
    if (begun.text.trim() !== '') yield { ...begun, text: begun.text.trim() };
    begun = { text: '', line: index + 2 };
  }
}

/**
 * @param {FolderReader} reader
 * @param {string} entry the path of a function's source
 */
export function nearestRequirements(reader, entry) {
  for (let folder = posix.dirname(entry); ; folder = posix.dirname(folder)) {
    const file = posix.join(folder, REQUIREMENTS_FILE);
    if (reader.kindOf(file) === 'file') return file;
    if (folder === posix.dirname(folder)) return undefined;
  }
}

export class Requirements {
  #reader;
  #target;
  /** @type {Map<string, Requirement>} */
  #wanted = new Map();
  /** @type {Map<string, Requirement>} */
  #constraints = new Map();
  /** @type {Set<string>} */
  #read = new Set();
  /** @type {Set<string>} Sentences about the parts that have no effect. */
  remarks = new Set();
  hasMarkers = false;

  /**
   * @param {FolderReader} reader
   * @param {string | undefined} file
   * @param {import('./markers.mjs').PythonTarget} target
   */
  constructor(reader, file, target) {
    this.#reader = reader;
    this.#target = target;
    if (file !== undefined) this.#readFile(file, false);
  }

  /** @returns {[string, string][]} each name with its extras, and its range */
  get ranges() {
    return Array.from(this.#wanted, ([name, { extras }]) => [
      extras.length === 0 ? name : `${name}[${[...new Set(extras)].join(',')}]`,
      this.rangeOf(name) ?? '*',
    ]);
  }

  /** @param {string} name */
  rangeOf(name) {
    const [own, limit] = [this.#wanted, this.#constraints].map((all) => all.get(normalName(name)));
    return own && ([...new Set([...own.clauses, ...(limit?.clauses ?? [])])].join(',') || '*');
  }

  /** @param {string} name */
  placeOf(name) {
    return this.#wanted.get(normalName(name))?.place;
  }

  /**
   * @param {string} file
   * @param {boolean} isConstraint
   */
  #readFile(file, isConstraint) {
    // Files may include each other.
    if (this.#read.has(`${isConstraint} ${file}`)) return;
    this.#read.add(`${isConstraint} ${file}`);
    for (const { text, line } of logicalLines(this.#reader.text(file))) {
      const place = { file, line, column: 1 };
      const [, option, , path] = INCLUDE.exec(text) ?? [];
      if (path !== undefined) {
        const included = posix.join(file, '..', path.replaceAll('\\', '/'));
        if (this.#reader.kindOf(included) !== 'file')
          throw unreadable(`There is no file ${path}.`, place);
        this.#readFile(included, option === '-c' || option === '--constraint');
      } else if (OPTION_OF_PIP.test(text)) {
        const name = /^-\w|^[\w-]+/u.exec(text)?.[0];
        this.remarks.add(
          `${file}:${line}: ${name} has no effect. The server's pip has its own settings.`,
        );
      } else this.#add(text, place, isConstraint ? this.#constraints : this.#wanted);
    }
  }

  /**
   * @param {string} text
   * @param {Place} place
   * @param {Map<string, Requirement>} all
   */
  #add(text, place, all) {
    const plain = text.replaceAll(HASH, '');
    if (plain !== text)
      this.remarks.add(`${place.file}: the server takes packages by version, and checks no hash.`);
    const [, written = '', marker] = /^([^;]*?)\s*(?:;(.*))?$/u.exec(plain.trim()) ?? [];
    if (marker !== undefined && !this.#applies(marker, place)) return;
    if (LOCATED.test(written))
      throw unreadable(
        'The server installs no URL and no path. Name a package, or put the code into lib/.',
        place,
      );
    const [, name, extras = '', range = ''] = NAME.exec(written) ?? [];
    const clauses = range.replaceAll(/^\(|\)$|\s/gu, '').match(/[^,]+/gu) ?? [];
    if (name === undefined || !clauses.every((clause) => CLAUSE.test(clause)))
      throw unreadable(
        `'${written}' is no requirement. Write one package a line, such as numpy or numpy==2.1.0.`,
        place,
      );
    const before = all.get(normalName(name));
    all.set(normalName(name), {
      extras: [...(before?.extras ?? []), ...(extras.match(/[^\s,]+/gu) ?? [])],
      clauses: [...(before?.clauses ?? []), ...clauses],
      place: before?.place ?? place,
    });
  }

  /**
   * @param {string} marker
   * @param {Place} place
   */
  #applies(marker, place) {
    this.hasMarkers = true;
    try {
      return isMarkerTrue(marker, this.#target);
    } catch (error) {
      throw error instanceof SyntaxError ? unreadable(error.message, place) : error;
    }
  }
}
