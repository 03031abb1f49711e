// The files of a folder that deploys as a given bundle.
import { posix } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { refused } from '../base/command-failure.mjs';
import {
  entryPathsOf,
  functionAt,
  isIgnored,
  isPythonTest,
  languageOf,
  LISTS,
  MANIFEST_FILE,
  SETTINGS_FILE,
} from './folder-layout.mjs';
import { gitIgnoresDataOf } from './git-ignores.mjs';
import { planRequirements } from './plan-requirements.mjs';
import { foldersOf, matcherOf } from './path-patterns.mjs';
import { patternsOf, readSettings, settingsOf } from './settings.mjs';
import { holds } from './write-folder.mjs';

/**
 * @typedef {import('./folder-reader.mjs').FolderReader} FolderReader
 * @typedef {import('./folder-reader.mjs').Blob} Blob
 * @typedef {string | Buffer | Blob} Content text, the exact bytes of a Python function's data, or a blob
 * @typedef {object} BundledFunction
 * @property {string} name
 * @property {string} source
 * @property {string} language
 * @property {number} timeoutMs
 * @property {number} memoryMb
 * @property {object} [env]
 * @property {string} [export]
 * @property {string} [form]
 * @property {Record<string, string>} [packages]
 * @property {Record<string, string[]>} [hashes]
 * @property {Record<string, string>} [files]
 * @property {Record<string, Blob>} [blobs]
 * @property {object} [project]
 * @typedef {object} Bundle
 * @property {number} [stormglass] its format
 * @property {BundledFunction[]} functions
 * @property {{ name: string }[]} dags
 * @property {{ name: string }[]} triggers
 * @property {{ name: string }[]} [indexes]
 * @property {unknown[]} [data]
 */

/** A function without these settings gets them from the server. */
const DEFAULTS = { timeoutMs: 10_000, memoryMb: 64, pythonMemoryMb: 256 };
const DEFAULT_SETTINGS = new Map([
  ['onMismatch', 'stop'],
  ['annotations', 'convert'],
]);

/** @param {Record<string, unknown>} settings */
export const withoutDefaults = (settings) =>
  Object.fromEntries(
    Object.entries(settings).filter(([name, value]) => value !== DEFAULT_SETTINGS.get(name)),
  );

const ENDINGS = new Map([
  ['typescript', '.ts'],
  ['python', '.py'],
]);
const OWN_FOLDERS_MAX = 10;

/** @param {unknown} value */
const jsonFile = (value) => `${JSON.stringify(value, undefined, 2)}\n`;

/** @param {Iterable<readonly [string, unknown]>} entries */
const sortedTable = (entries) =>
  Object.fromEntries([...entries].toSorted(([a], [b]) => (a < b ? -1 : 1)));

/**
 * @param {BundledFunction} definition
 * @returns {[string, Content][]} by their paths from the source
 */
function filesOf({ language, files = {}, blobs = {} }) {
  /** @type {[string, Content][]} */
  const texts = Object.entries(files).map(([file, text]) => [
    file,
    language === 'python' && !file.endsWith('.py') ? Buffer.from(text) : text,
  ]);
  return [...texts, ...Object.entries(blobs)];
}

/**
 * Whether two contents can share a path. A script's text and Python's data can, if their bytes are equal.
 *
 * @param {Content | undefined} present
 * @param {Content} added
 */
function agree(present, added) {
  const [a, b] = [present ?? added, added].map((content) =>
    typeof content === 'string' ? Buffer.from(content) : content,
  );
  return isDeepStrictEqual(a, b);
}

/** The sources of functions and their `files`, at paths where each import finds the text that it has now. */
class CodeLayout {
  /** @type {Map<string, Content>} */
  files = new Map();
  /** @type {Map<string, string>} The path of each function's source. */
  entries = new Map();
  /** @type {Set<string>} */
  #folders = new Set();
  #reader;

  /** @param {FolderReader} reader */
  constructor(reader) {
    this.#reader = reader;
  }

  /**
   * Places a function with its source at `entry`, if all its files then have room.
   *
   * @param {BundledFunction} definition
   * @param {string} entry
   */
  tryAt(definition, entry) {
    const { name, source, language } = definition;
    if (languageOf(entry) !== language) return false;
    /** @type {Map<string, Content>} */
    const added = new Map([[entry, source]]);
    for (const [file, text] of filesOf(definition)) {
      // Python imports `../lib/money.py` as `lib.money`, however deep the source is.
      const isShared = language === 'python' && file.startsWith('../');
      const path = isShared ? file.replace(/^(?:\.\.\/)+/u, '') : posix.join(entry, '..', file);
      if (!agree(added.get(path), text)) return false;
      // At a path like this the file would become a function.
      if (functionAt(path) !== undefined && path !== entry && !this.files.has(path)) return false;
      added.set(path, text);
    }
    const folders = [...added.keys()].flatMap(foldersOf);
    if (folders.some((folder) => this.files.has(folder) || added.has(folder))) return false;
    if ([...added].some(([path, text]) => !this.#hasRoom(path, text))) return false;
    for (const [path, text] of added) this.files.set(path, text);
    for (const folder of folders) this.#folders.add(folder);
    this.entries.set(name, entry);
    return true;
  }

  /**
   * Others than the exporter may have chosen the paths, so only two folders take new text.
   *
   * @param {string} path
   * @param {Content} text
   */
  #hasRoom(path, text) {
    if (this.#folders.has(path) || !agree(this.files.get(path), text)) return false;
    if (/(?:^|\/)\.git(?:\/|$)|[\\\0]/iu.test(path)) return false;
    if (/^(?:functions|lib)\//u.test(path)) return true;
    if (this.#reader.kindOf(path) !== 'file') return false;
    return typeof text === 'string'
      ? this.#reader.text(path) === text
      : holds(this.#reader, path, text);
  }
}

/** @param {BundledFunction} definition */
const endingOf = ({ language }) => ENDINGS.get(language) ?? '.js';

/**
 * Where the function is in the folder already, and the two usual places.
 *
 * @param {FolderReader} reader
 * @param {BundledFunction} definition
 * @param {unknown} main
 */
function usualEntries(reader, definition, main) {
  const { name } = definition;
  const present = [...(typeof main === 'string' ? [main] : []), ...entryPathsOf(name)];
  const inFolder = `${name}/${definition.language === 'python' ? 'main' : 'index'}`;
  const fresh = [name, inFolder].map((stem) => `functions/${stem}${endingOf(definition)}`);
  const hasOwnFiles = filesOf(definition).some(([file]) => !file.startsWith('../'));
  return [
    ...present
      .filter((path) => reader.kindOf(path) === 'file')
      .map((path) => posix.normalize(path)),
    ...(hasOwnFiles ? fresh.toReversed() : fresh).filter((path) => functionAt(path) === name),
  ];
}

/**
 * Places so deep in the function's own folder that all its files are in there too.
 *
 * @param {BundledFunction} definition
 */
function* ownEntries(definition) {
  const { name } = definition;
  const ups = filesOf(definition).map(([file]) => /^(?:\.\.\/)*/u.exec(file)?.[0].length ?? 0);
  const depth = 1 + Math.max(0, ...ups) / '../'.length;
  for (let number = 1; number <= OWN_FOLDERS_MAX; number += 1) {
    const suffix = number === 1 ? '' : number;
    yield `functions/${name}/${`src${suffix}/`.repeat(depth)}main${suffix}${endingOf(definition)}`;
  }
}

/**
 * @param {FolderReader} reader
 * @param {readonly BundledFunction[]} functions
 * @param {import('./settings.mjs').FunctionSettings} settings
 */
function layOutCode(reader, functions, settings) {
  const layout = new CodeLayout(reader);
  let left = functions;
  // A function that imports another one has room only after that one.
  for (let count = Infinity; left.length < count;) {
    count = left.length;
    left = left.filter((fn) => {
      const entries = usualEntries(reader, fn, settings.get(fn.name)?.['main']);
      return !entries.some((entry) => layout.tryAt(fn, entry));
    });
  }
  for (const fn of left) {
    if ([...ownEntries(fn)].some((entry) => layout.tryAt(fn, entry))) continue;
    const detail = `The files of ${fn.name} have paths that no folder can hold. Export to a .json file.`;
    throw refused({ type: 'not-exportable', detail, function: fn.name });
  }
  return layout;
}

/**
 * The function's patterns in the folder, and those of its files that a deploy would otherwise leave out.
 *
 * @param {FolderReader} reader
 * @param {BundledFunction} definition
 * @param {string} entry
 */
function patternsFor(reader, definition, entry) {
  if (definition.language !== 'python') return {};
  const [written, exclude] = [
    patternsOf(reader, definition.name, 'include'),
    patternsOf(reader, definition.name, 'exclude'),
  ];
  const folder = posix.dirname(entry);
  const isIncluded = matcherOf(folder, written);
  const isIgnoredByGit = gitIgnoresDataOf(reader, entry);
  /** @param {string} path */
  const isWithheld = (path) =>
    !path.endsWith('.py') &&
    (isIgnoredByGit(path, false) ||
      foldersOf(path).some((ancestor) => isIgnoredByGit(ancestor, true)));
  const hasOwnFolder = !['.', ...LISTS].includes(folder);
  const more = filesOf(definition).flatMap(([given]) => {
    const file = posix.normalize(given);
    const isShared = file.startsWith('../');
    const path = isShared ? file.replace(/^(?:\.\.\/)+/u, '') : posix.join(folder, file);
    const isLeftOut =
      isPythonTest(file) ||
      file.split('/').some(isIgnored) ||
      (!hasOwnFolder && Object.hasOwn(definition.blobs ?? {}, given));
    const needsName = isWithheld(path) || (!isShared && isLeftOut);
    return needsName && !isIncluded(path) ? posix.relative(folder, path) : [];
  });
  const include = [...written, ...more];
  return {
    include: include.length === 0 ? undefined : include,
    exclude: exclude.length === 0 ? undefined : exclude,
  };
}

/**
 * @param {FolderReader} reader the folder as it is, whose own settings and dependencies stay
 * @param {Bundle} bundle
 * @param {string} [environment] whose variables, like the shared ones, belong to no single function
 * @returns {{ files: Map<string, Content>, replaced: string[] }} `replaced` are sources of functions that
 * are at another path now
 */
export function planFolder(reader, { functions, dags, triggers, indexes = [] }, environment) {
  const { functions: settings, environments, env: ofAll } = readSettings(reader);
  const shared = { ...ofAll, ...environments.find(({ name }) => name === environment)?.env };
  const { files, entries } = layOutCode(reader, functions, settings);
  const ofNpm = functions.filter(({ language }) => language !== 'python');
  const versions = new Map(ofNpm.flatMap((one) => Object.entries(one.packages ?? {})));
  const ofPip = functions.filter(({ language }) => language === 'python');
  const requirements = planRequirements(reader, ofPip, entries);
  for (const [file, text] of requirements.files) files.set(file, text);
  for (const definition of functions) {
    const { name, timeoutMs, memoryMb, env, packages = {}, project = {}, ...how } = definition;
    const entry = entries.get(name) ?? '';
    const usualMemoryMb = how.language === 'python' ? DEFAULTS.pythonMemoryMb : DEFAULTS.memoryMb;
    const { packages: lacking, hashes = [] } = requirements.own.get(name) ?? {};
    const others =
      lacking ?? Object.entries(packages).filter(([one, exact]) => versions.get(one) !== exact);
    const ownEnv = Object.entries(env ?? {}).filter(
      ([one, value]) => !isDeepStrictEqual(shared[one], value),
    );
    // Where the function is already, the folder's own files say what its imports mean.
    const isAtHome =
      reader.kindOf(entry) === 'file' && settings.get(name)?.['project'] === undefined;
    const own = {
      main: functionAt(entry) === name ? undefined : entry,
      timeoutMs: timeoutMs === DEFAULTS.timeoutMs ? undefined : timeoutMs,
      memoryMb: memoryMb === usualMemoryMb ? undefined : memoryMb,
      ...withoutDefaults(settingsOf(how)),
      // The folder's lock file says so itself.
      locked: requirements.own.get(name)?.isLocked === true ? undefined : settingsOf(how)['locked'],
      env:
        ownEnv.length === 0 && Object.keys(shared).length > 0
          ? undefined
          : env && sortedTable(ownEnv),
      export: how.export,
      form: how.form,
      packages: others.length === 0 ? undefined : sortedTable(others),
      hashes: hashes.length === 0 ? undefined : sortedTable(hashes),
      ...patternsFor(reader, definition, entry),
      project: isAtHome || Object.keys(project).length === 0 ? undefined : project,
    };
    if (Object.values(own).every((value) => value === undefined)) settings.delete(name);
    else settings.set(name, own);
  }
  const planned = JSON.parse(JSON.stringify(sortedTable(settings)));
  // Writing the file again would drop its comments.
  if (!isDeepStrictEqual(planned, reader.objectAt(SETTINGS_FILE, ['functions'])))
    files.set(SETTINGS_FILE, jsonFile({ ...reader.object(SETTINGS_FILE), functions: planned }));
  if (versions.size > 0) {
    const manifest = reader.kindOf(MANIFEST_FILE) === 'file' && reader.object(MANIFEST_FILE);
    const dependencies = {
      ...reader.objectAt(MANIFEST_FILE, ['dependencies']),
      ...Object.fromEntries(versions),
    };
    const sorted = sortedTable(Object.entries(dependencies));
    files.set(
      MANIFEST_FILE,
      jsonFile({ ...(manifest || { private: true }), dependencies: sorted }),
    );
  }
  for (const [list, items] of Object.entries({ dags, triggers }))
    for (const { name, ...body } of items) files.set(`${list}/${name}.json`, jsonFile(body));
  for (const { name, ...body } of indexes) files.set(`indexes/${name}.json`, jsonFile(body));
  const replaced = functions.flatMap(({ name }) => {
    const present = entryPathsOf(name).filter((path) => reader.kindOf(path) === 'file');
    // A Python file beside a script of its name is not that function's source.
    const scripts = present.filter((path) => languageOf(path) !== 'python');
    return (scripts.length > 0 ? scripts : present).filter((path) => !files.has(path));
  });
  return { files, replaced };
}
