// Reads a requirements.txt, or a pyproject.toml and its lock file, as the `packages` of a function.
import { posix } from 'node:path';
import { CommandFailure, unreadable } from '../base/command-failure.mjs';
import { textsAt } from '../base/toml.mjs';
import { placeAt } from '../base/user-text.mjs';
import { normalName, PROJECT_FILE, REQUIREMENTS_FILE } from './folder-layout.mjs';
import { isMarkerTrue } from './markers.mjs';
import { PYTHON_LOCKS, PythonLock, STANDARD_LOCK } from './python-locks.mjs';
import {
  dependenciesOf,
  hasDynamicDependencies,
  overridesOf,
  pythonsOf,
  unquotedRangeOf,
} from './python-project.mjs';

/**
 * @typedef {import('./folder-reader.mjs').FolderReader} FolderReader
 * @typedef {{ file: string, line: number, column: number }} Place
 * @typedef {{ extras: string[], clauses: string[], hashes: string[], place: Place }} Requirement
 */

const NAME = /^([a-z\d](?:[\w.-]*[a-z\d])?)\s*(?:\[([\w\s,.-]*)\])?\s*(.*)$/iu;
const CLAUSE = /^(?:===?|[<>]=?|[!~]=)v?\d[\w.*+!-]*$/u;
const INCLUDE = /^(-r|-c|--requirement|--constraint)[\s=]*(["']?)(.+)\2$/u;
const LOCATED = /^(?:-e|--editable|[./~\\]|[a-z]:\\)|:\/\/|@|\.(?:whl|zip|tar\.gz)$/iu;
const NO_LOCATION =
  'The server does not install from URLs or paths. Name a package, or put the code into lib/.';
/** These choose an index or a kind of file, which is up to the server's pip. */
const OPTION_OF_PIP = new RegExp(
  '^(?:-[if]|--(?:(?:extra-)?index-url|no-index|find-links|trusted-host|pre|' +
    String.raw`(?:no|only|prefer)-binary|require-hashes|use-feature)\b)`,
  'u',
);
/** Without such a source, a private package's name would be looked up in the server's index. */
const OTHER_SOURCE =
  /^(?:-[if]|--(?:(?:extra-)?index-url|find-links))(?![\s=]*https:\/\/pypi\.(?:python\.)?org\/simple\/?$)/u;
const NO_OTHER_SOURCE =
  "The server installs only from its own index, which may have other packages of the same name. Remove this line, and set PIP_INDEX_URL or PIP_EXTRA_INDEX_URL in the server's environment.";
const HASH = /\s--hash[\s=]+(\S+)/gu;
const SHA256 = /^sha256:[\da-f]{64}$/u;
/** The lock files of other tools, which can all export a requirements.txt. */
const UNREAD_LOCKS = ['pdm.lock', 'Pipfile.lock'];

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
 * The paths of these names in a folder and in those above it, the nearest first.
 *
 * @param {FolderReader} reader
 * @param {string} folder
 * @param {readonly string[]} names
 * @returns {Generator<string>}
 */
function* filesFrom(reader, folder, names) {
  yield* names
    .map((name) => posix.join(folder, name))
    .filter((file) => reader.kindOf(file) === 'file');
  if (folder !== posix.dirname(folder)) yield* filesFrom(reader, posix.dirname(folder), names);
}

/** @param {string} file */
const isProjectFile = (file) => file.endsWith(PROJECT_FILE) || file.endsWith(STANDARD_LOCK);

/**
 * True also for a project file that cannot be read, whose mistake is told if it is the nearest.
 *
 * @param {FolderReader} reader
 * @param {string} file
 */
function namesPackages(reader, file) {
  try {
    if (file.endsWith(PROJECT_FILE))
      return (
        dependenciesOf(reader.toml(file)).length > 0 ||
        hasDynamicDependencies(reader.toml(file)) ||
        unquotedRangeOf(reader.toml(file)) !== undefined
      );
    return logicalLines(reader.text(file)).next().done !== true;
  } catch (error) {
    if (error instanceof CommandFailure && isProjectFile(file)) return true;
    throw error;
  }
}

/**
 * The nearest pyproject.toml or pylock.toml that names packages.
 *
 * @param {FolderReader} reader
 * @param {string} entry
 * @param {string} [top] the last folder to look in
 */
function nearestProject(reader, entry, top = '.') {
  for (const file of filesFrom(reader, posix.dirname(entry), [PROJECT_FILE, STANDARD_LOCK])) {
    if (posix.relative(top, file).startsWith('../')) break;
    if (namesPackages(reader, file)) return file;
  }
  return undefined;
}

/**
 * The file that names a function's packages. The nearest requirements.txt goes first. An empty one keeps the
 * files of the folders above from a function.
 *
 * @param {FolderReader} reader
 * @param {string} entry the path of a function's source
 */
export function nearestRequirements(reader, entry) {
  const [list] = filesFrom(reader, posix.dirname(entry), [REQUIREMENTS_FILE]);
  if (list !== undefined && namesPackages(reader, list)) return list;
  return nearestProject(reader, entry, list && posix.dirname(list)) ?? list;
}

/**
 * A sentence if a requirements.txt hides a nearer file, which its author may expect to count.
 *
 * @param {FolderReader} reader
 * @param {string} entry
 * @returns {string[]}
 */
export function remarksOnHiddenProject(reader, entry) {
  const [list] = filesFrom(reader, posix.dirname(entry), [REQUIREMENTS_FILE]);
  if (list === undefined || !namesPackages(reader, list)) return [];
  const nearer = nearestProject(reader, entry, posix.dirname(list));
  if (nearer === undefined || posix.dirname(nearer) === posix.dirname(list)) return [];
  const advice = `To choose it, put an empty ${REQUIREMENTS_FILE} beside it.`;
  return [`${nearer} is not read, since ${list} names the packages. ${advice}`];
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
  /**
   * @type {Set<string>} Those of `remarks` that say why the server installs something else than is written.
   */
  unmet = new Set();
  /** @type {Map<string, string[]>} By package, the ranges that a lock may meet in place of its own. */
  #otherRanges = new Map();
  /** Whether the packages are those of a lock file that was made for the server's Python. */
  isLocked = false;
  hasMarkers = false;
  /** @type {Set<string>} The paths of the files that were read. */
  files = new Set();

  /**
   * @param {FolderReader} reader
   * @param {string | undefined} file
   * @param {import('./markers.mjs').PythonTarget} target
   */
  constructor(reader, file, target) {
    this.#reader = reader;
    this.#target = target;
    if (file !== undefined && isProjectFile(file)) this.#tryProject(file);
    else if (file !== undefined) this.#readFile(file, false);
    const [first, ...others] = [...this.#constraints].filter(([name]) => !this.#wanted.has(name));
    if (first === undefined) return;
    const [name, { place }] = first;
    const more = others.length === 0 ? '' : ` and ${others.length} more`;
    this.remarks.add(
      `${place.file}:${place.line}: constraints limit only the packages that ${file} names, ` +
        `so they do not apply to ${name}${more}. List the packages that the function needs in ` +
        'that file.',
    );
  }

  /** @returns {[string, string][]} each name with its extras, and its range */
  get ranges() {
    return Array.from(this.#wanted, ([name, { extras }]) => [
      extras.length === 0 ? name : `${name}[${[...new Set(extras)].join(',')}]`,
      this.rangeOf(name) ?? '*',
    ]);
  }

  /** @returns {[string, string[]][]} for each `NAME==VERSION` that has some, the hashes of its wheels */
  get hashes() {
    return [...this.#wanted].flatMap(([name, own]) => {
      const limit = this.#constraints.get(name);
      const pin = [...own.clauses, ...(limit?.clauses ?? [])].find((clause) =>
        /^==[^=*]+$/u.test(clause),
      );
      const hashes = [...new Set([...own.hashes, ...(limit?.hashes ?? [])])].filter((hash) =>
        SHA256.test(hash),
      );
      return pin === undefined || hashes.length === 0 ? [] : [[name + pin, hashes.toSorted()]];
    });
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

  /** @param {string} sentence */
  #noteUnmet(sentence) {
    this.remarks.add(sentence);
    this.unmet.add(sentence);
  }

  /**
   * Whether the project or the lock is meant for the server's Python.
   *
   * @param {string} file
   */
  #fitsPython(file) {
    const place = { file, line: 1, column: 1 };
    const unfit = pythonsOf(this.#reader.toml(file)).find(
      ({ marker }) => !this.#applies(marker, place),
    );
    if (unfit !== undefined)
      this.#noteUnmet(
        `${file} is for ${unfit.written}, and the server has Python ${this.#target.version} on Linux.`,
      );
    return unfit === undefined;
  }

  /** @param {string} file */
  #tryProject(file) {
    this.files.add(file);
    try {
      if (file.endsWith(PROJECT_FILE)) this.#readProject(file);
      else this.#follow(this.#lockAt(file));
    } catch (error) {
      if (!(error instanceof CommandFailure)) throw error;
      // A deploy refuses the folder. The test kit and `races` need no packages, and continue.
      this.#wanted.clear();
      this.isLocked = false;
      this.unmet = new Set([error.message]);
    }
  }

  /** @param {string} file */
  #lockAt(file) {
    return new PythonLock(file, this.#reader.toml(file), this.#target);
  }

  /** @param {string} file */
  #readProject(file) {
    const [reader, folder] = [this.#reader, posix.dirname(file)];
    const text = reader.text(file);
    const [project, listAt] = [reader.toml(file), text.search(/dependencies/u)];
    if (hasDynamicDependencies(project))
      throw unreadable(
        `Its dependencies are dynamic, and the server runs no build backend. List them in "dependencies", or in a ${REQUIREMENTS_FILE}.`,
        { file },
      );
    const unquoted = unquotedRangeOf(project);
    if (unquoted !== undefined) {
      const at = text.indexOf(unquoted, unquoted === 'requires-python' ? 0 : listAt);
      const place = { file, ...placeAt(text, Math.max(0, at)) };
      throw unreadable(`The version of ${unquoted} is a number. Put it in quotes.`, place);
    }
    this.#fitsPython(file);
    for (const { name, line, otherRanges } of dependenciesOf(project)) {
      this.#otherRanges.set(normalName(name), otherRanges);
      const place = { file, ...placeAt(text, Math.max(0, text.indexOf(name, listAt))) };
      // The project may have it for other code than its functions.
      if (LOCATED.test(line.replace(/;.*/u, '').trim()))
        this.#noteUnmet(`${file}:${place.line}: ${name} is left out. ${NO_LOCATION}`);
      else this.#add(line, place, this.#wanted);
    }
    if (/^\s*\[\[tool\.(?:uv\.index|poetry\.source)\]\]/mu.test(text))
      this.remarks.add(
        `${file}: its indexes have no effect. The server's pip has its own settings.`,
      );
    const [name = ''] = textsAt(project, 'project', 'name');
    for (const path of filesFrom(reader, folder, PYTHON_LOCKS)) {
      const lock = this.#lockAt(path);
      // A workspace of uv has one lock file for all its members.
      if (posix.dirname(path) !== folder && !(path.endsWith('uv.lock') && lock.has(name))) continue;
      // The root of a workspace has the overrides of all members.
      const root = posix.join(path, '..', PROJECT_FILE);
      for (const override of reader.kindOf(root) === 'file' ? overridesOf(reader.toml(root)) : []) {
        const overrides = new Map();
        this.#add(override.line, { file: root, line: 1, column: 1 }, overrides);
        const range = overrides.get(override.name)?.clauses.join(',');
        if (range !== undefined)
          this.#otherRanges.set(override.name, [
            ...(this.#otherRanges.get(override.name) ?? []),
            range,
          ]);
      }
      this.#follow(lock, name);
      return;
    }
    if (overridesOf(project).length > 0)
      this.#noteUnmet(
        `${file}: override-dependencies takes effect only through a lock file. Run \`uv lock\`.`,
      );
    if (textsAt(project, 'tool', 'uv', 'constraint-dependencies').length > 0)
      this.remarks.add(
        `${file}: constraint-dependencies takes effect only through a lock file, so the ` +
          'server may take any version. Run `uv lock`.',
      );
    for (const path of UNREAD_LOCKS.map((lock) => posix.join(folder, lock)))
      if (reader.kindOf(path) === 'file')
        this.#noteUnmet(
          `${path} is not read. Export it as ${REQUIREMENTS_FILE} or ${STANDARD_LOCK}.`,
        );
  }

  /**
   * Replaces the project's ranges with the locked versions of all that they need.
   *
   * @param {PythonLock} lock
   * @param {string} [project] its name
   */
  #follow(lock, project = '') {
    const { file } = lock;
    this.hasMarkers = true;
    this.files.add(file);
    const direct = Array.from(this.#wanted, ([name, { extras }]) => ({
      name,
      extras,
      ranges: [this.rangeOf(name) ?? '*', ...(this.#otherRanges.get(name) ?? [])],
    }));
    const added = lock.extraAddedTo(project, direct);
    if (added !== undefined)
      this.#noteUnmet(`${file} lacks ${added}, so it is out of date. Lock the packages again.`);
    if (lock.unknownFormat !== undefined)
      this.#noteUnmet(
        `${file} has the format ${lock.unknownFormat}, which this command does not know. Export it as ${REQUIREMENTS_FILE}.`,
      );
    // The rest of the lock is still installed as it is written, so these only warn.
    for (const sentence of lock.unfollowed) this.remarks.add(`${file}: ${sentence}`);
    this.isLocked = this.#fitsPython(file) && (added ?? lock.unknownFormat) === undefined;
    for (const { name, version, extras, hashes } of lock.packagesFor(direct)) {
      const place = this.placeOf(name) ?? { file, line: 1, column: 1 };
      this.#wanted.set(name, { extras, clauses: [`==${version}`], hashes, place });
    }
  }

  /**
   * @param {string} file
   * @param {boolean} isConstraint
   */
  #readFile(file, isConstraint) {
    // Files may include each other.
    if (this.#read.has(`${isConstraint} ${file}`)) return;
    this.#read.add(`${isConstraint} ${file}`);
    this.files.add(file);
    for (const { text, line } of logicalLines(this.#reader.text(file))) {
      const place = { file, line, column: 1 };
      const [, option, , path] = INCLUDE.exec(text) ?? [];
      if (path !== undefined) {
        const included = posix.join(file, '..', path.replaceAll('\\', '/'));
        if (this.#reader.kindOf(included) !== 'file')
          throw unreadable(`There is no file ${path}.`, place);
        this.#readFile(included, option === '-c' || option === '--constraint');
      } else if (OPTION_OF_PIP.test(text)) {
        if (OTHER_SOURCE.test(text)) throw unreadable(NO_OTHER_SOURCE, place);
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
    const hashes = Array.from(text.matchAll(HASH), ([, hash = '']) => hash.toLowerCase());
    const [, written = '', marker] = /^([^;]*?)\s*(?:;(.*))?$/u.exec(plain.trim()) ?? [];
    if (marker !== undefined && !this.#applies(marker, place)) return;
    if (LOCATED.test(written)) throw unreadable(NO_LOCATION, place);
    const [, name, extras = '', range = ''] = NAME.exec(written) ?? [];
    const clauses = range.replaceAll(/^\(|\)$|\s/gu, '').match(/[^,]+/gu) ?? [];
    if (name === undefined || !clauses.every((clause) => CLAUSE.test(clause)))
      throw unreadable(
        `'${written}' is not a requirement. Write one package per line, such as numpy or ` +
          'numpy==2.1.0.',
        place,
      );
    if (hashes.length > 0 && !(hashes.some((hash) => SHA256.test(hash)) && /==[^*]*$/u.test(range)))
      this.#noteUnmet(
        `${place.file}:${place.line}: the server checks only a sha256 of an exact version.`,
      );
    const before = all.get(normalName(name));
    all.set(normalName(name), {
      extras: [...(before?.extras ?? []), ...(extras.match(/[^\s,]+/gu) ?? [])],
      clauses: [...(before?.clauses ?? []), ...clauses],
      hashes: [...(before?.hashes ?? []), ...hashes],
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
