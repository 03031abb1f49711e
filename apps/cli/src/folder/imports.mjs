// Finds the files and packages that a function imports. It reads no syntax, so it may find too many, such as
// one in a comment. The server keeps only those that are imported, and so it is the one to refuse an import.
import { isBuiltin } from 'node:module';
import { posix } from 'node:path';
import { failureOf, unreadable } from '../base/command-failure.mjs';
import { IMPORTED_EXTENSIONS, meaningsOf, packageNameOf, sourcesOf } from './folder-layout.mjs';
import {
  InstalledPackages,
  isFromElsewhere,
  LockBuilder,
  notOfRegistry,
} from './installed-packages.mjs';
import { Manifests, pathFrom } from './manifests.mjs';
import { OwnCode } from './own-code.mjs';
import { patchedRefusal } from './patches.mjs';

/**
 * @typedef {import('./folder-reader.mjs').FolderReader} FolderReader
 * @typedef {import('./own-code.mjs').Meaning} Meaning
 * @typedef {object} Project the field of a function's PUT (docs/guides/packages.md#projects)
 * @property {Record<string, Record<string, string>> | undefined} [aliases]
 * @property {Record<string, string> | undefined} [refused]
 * @property {string[] | undefined} [modules]
 * @property {Record<string, import('./own-code.mjs').Jsx> | undefined} [jsx]
 * @property {Record<string, string> | undefined} [packages]
 * @property {import('./installed-packages.mjs').Lock | undefined} [lock]
 * @typedef {object} OwnSettings of the function in stormglass.json
 * @property {Record<string, unknown>} packages ranges that win over the folder's
 * @property {Project} project as an export has written it, for a folder without the project's files
 */

const IMPORT =
  /\b(?:from|import|require)(?:[\s(]|\/\*(?:[^*]|\*(?!\/)){0,500}\*\/|\/\/.*\n)*(['"`])([^'"`\n]+)\1/gu;
const NAMES_FOLDER = /\/(?!\.\.?\/)[^/]+\//u;
const OUT_AND_BACK = /\.\.\/(?!\.\.\/)[^/]+\//u;
const RELATIVE = /^\.\.?(?:\/|$)/u;
const SCANNED = /(?:\.[cm]?[jt]s|\.[jt]sx|(?:^|\/)[^./]+)$/u;
const VERSION_RANGE = /^(?:[\d^~<>=*]|$)/u;

/**
 * @template T
 * @param {Iterable<readonly [string, T]>} entries
 */
export function tableOf(entries) {
  const table = Object.fromEntries(entries);
  return Object.keys(table).length === 0 ? undefined : table;
}

/**
 * The resolvers that all functions of a folder share.
 *
 * @param {FolderReader} reader
 */
export function resolversOf(reader) {
  const manifests = new Manifests(reader);
  const ownCode = new OwnCode(reader, manifests);
  return { reader, manifests, ownCode, installed: new InstalledPackages(reader) };
}

export class FunctionImports {
  /** @type {Map<string, string>} By their path from the source's folder. */
  files = new Map();
  /** @type {Map<string, unknown>} The range of each package that has one. */
  ranges = new Map();
  /** @type {Map<string, { file: string, field: string[] }>} Where each of those is declared. */
  declarations = new Map();
  /** @type {Map<string, Record<string, string>>} */
  #aliases = new Map();
  /** @type {Map<string, string>} */
  #refused = new Map();
  /** @type {Map<string, string>} */
  #ids = new Map();
  /** @type {string[]} */
  #modules = [];
  /** @type {Map<string, import('./own-code.mjs').Jsx>} */
  #jsx = new Map();
  /** @type {Set<string>} The files that are imported as text. */
  #texts = new Set();
  #locks = new LockBuilder();
  #resolvers;
  #entry;
  #settings;

  /**
   * @param {ReturnType<typeof resolversOf>} resolvers
   * @param {string} entry the path of the function's source
   * @param {OwnSettings} settings
   */
  constructor(resolvers, entry, settings) {
    this.#resolvers = resolvers;
    this.#entry = entry;
    this.#settings = settings;
    this.#scan('', resolvers.reader.text(entry));
    // The loop also visits the files that it adds.
    for (const [file, text] of this.files) if (SCANNED.test(file)) this.#scan(file, text);
  }

  /** @returns {Project} */
  get project() {
    return {
      aliases: tableOf(this.#aliases),
      refused: tableOf(this.#refused),
      modules: this.#modules.length === 0 ? undefined : this.#modules,
      jsx: tableOf(this.#jsx),
      packages: tableOf(this.#ids),
      lock: tableOf(Object.entries(this.#locks.lock)),
    };
  }

  /** The versions that are sent without an integrity, each with its lock file. */
  get unverified() {
    return this.#locks.unverified;
  }

  /** @param {string} file a key of `files`, or the empty name of the source */
  pathOf(file) {
    return file === '' ? this.#entry : posix.join(this.#entry, '..', file);
  }

  /**
   * @param {string} file
   * @param {string} text
   */
  #scan(file, text) {
    const { manifests, ownCode } = this.#resolvers;
    const path = this.pathOf(file);
    const specifiers = new Set(Array.from(text.matchAll(IMPORT), ([, , one = '']) => one));
    const isOnlyText = file !== '' && this.#texts.has(file);
    const jsx =
      new Map(Object.entries(this.#settings.project.jsx ?? {})).get(file) ??
      (/\.[jt]sx$/u.test(path) && !isOnlyText ? ownCode.jsxOf(path, text) : undefined);
    if (jsx !== undefined) this.#jsx.set(file, jsx);
    // With a `key` behind a spread, the compiled code imports the package itself.
    if (jsx?.importSource !== undefined)
      specifiers.add(`${jsx.importSource}/jsx-runtime`).add(jsx.importSource);
    const folder = manifests.nearest(path);
    const isModule =
      /\.m[jt]s$/u.test(path) ||
      (/\.[jt]sx?$/u.test(path) &&
        folder !== undefined &&
        manifests.in(folder)['type'] === 'module') ||
      this.#settings.project.modules?.includes(file) === true;
    if (isModule && specifiers.size > 0) this.#modules.push(file);
    for (const specifier of specifiers) {
      if (RELATIVE.test(specifier)) this.#follow(file, specifier);
      else if (!/[\s\0]/u.test(specifier)) this.#addNamed(file, specifier);
    }
  }

  /** @param {string} file */
  #add(file) {
    const { reader } = this.#resolvers;
    const path = this.pathOf(file);
    if (this.files.has(file) || reader.kindOf(path) !== 'file') return;
    try {
      this.files.set(file, reader.text(path));
    } catch (error) {
      // A picture that a comment names is no mistake.
      if (IMPORTED_EXTENSIONS.includes(posix.extname(file))) throw failureOf(error);
    }
  }

  /**
   * A shared file may import back into the source's folder by a name which that folder has lost in an
   * export. The server, which knows no such name, follows the import in the same way.
   *
   * @param {string} file
   * @param {string} specifier
   */
  #follow(file, specifier) {
    const mayLeadBack = file.startsWith('../') && NAMES_FOLDER.test(specifier);
    for (
      let way = posix.join(posix.dirname(file), specifier);
      ;
      way = way.replace(OUT_AND_BACK, '')
    ) {
      const meanings = meaningsOf(way);
      for (const meaning of meanings) this.#add(meaning);
      const meant = meanings.find((meaning) => this.files.has(meaning));
      if (specifier.endsWith('?raw')) this.#texts.add(meanings[0] ?? '');
      else if (meant !== undefined) this.#refuseCompiled(meant, file, specifier);
      if (!mayLeadBack || !OUT_AND_BACK.test(way) || meant !== undefined) return;
    }
  }

  /**
   * TypeScript resolves an import to the source, and Node to its compiled twin, which may be outdated.
   *
   * @param {string} meant the file that the server would take
   * @param {string} file the importing file
   * @param {string} specifier
   */
  #refuseCompiled(meant, file, specifier) {
    const path = this.pathOf(meant);
    const source = sourcesOf(path).find((one) => this.#resolvers.reader.kindOf(one) === 'file');
    if (source === undefined) return;
    throw unreadable(
      `The import of ${specifier} may mean ${source} or ${path}. Delete the one that is ` +
        `outdated, or import ${posix.basename(source)} with its extension.`,
      { file: this.pathOf(file) },
    );
  }

  /**
   * @param {string} file
   * @param {string} specifier
   */
  #addNamed(file, specifier) {
    const { reader, ownCode } = this.#resolvers;
    const path = this.pathOf(file);
    const exported = new Map(Object.entries(this.#settings.project.aliases?.[file] ?? {})).get(
      specifier,
    );
    /** @type {Meaning} */
    const mapped =
      typeof exported === 'string' && RELATIVE.test(exported)
        ? { path: this.pathOf(exported) }
        : (ownCode.mapped(path, exported ?? specifier) ?? { specifier: exported ?? specifier });
    const meaning = 'specifier' in mapped ? this.#addPackage(path, mapped.specifier) : mapped;
    if ('refusal' in meaning) return void this.#refused.set(specifier, meaning.refusal);
    const key = 'path' in meaning ? pathFrom(reader, posix.dirname(this.#entry), meaning.path) : '';
    if ('path' in meaning) {
      this.#refuseCompiled(key, file, specifier);
      this.#add(key);
    }
    const alias = 'path' in meaning ? key.replace(/^(?!\.\.\/)/u, './') : meaning.specifier;
    if (alias !== specifier)
      this.#aliases.set(file, { ...this.#aliases.get(file), [specifier]: alias });
  }

  /**
   * @param {string} path of the importing file
   * @param {string} specifier
   * @returns {Meaning}
   */
  #addPackage(path, specifier) {
    if (isBuiltin(specifier) || !/^[@\w][^:]*$/u.test(specifier)) return { specifier };
    const { reader, manifests, ownCode, installed } = this.#resolvers;
    const name = packageNameOf(specifier);
    const folders = manifests.foldersOf(path);
    const found = installed.find(folders, name);
    const ownFolder = found?.isLink === true ? found.folder : ownCode.folderOfPackage(path, name);
    if (ownFolder !== undefined) return ownCode.inPackage(ownFolder, specifier);
    const declared = manifests.declarationOf(path, name);
    const version = found?.entry['version'];
    const own = new Map(Object.entries(this.#settings.packages)).get(name);
    if (own !== undefined && own !== version) {
      this.#addRange(name, own);
      return { specifier };
    }
    if (declared?.range.startsWith('patch:') === true)
      return { refusal: patchedRefusal(name, name, declared.file) };
    if (declared !== undefined && isFromElsewhere(declared.range))
      return { refusal: notOfRegistry(name, name) };
    if (declared !== undefined) this.declarations.set(name, declared);
    const overrides = manifests.overridesFor(path);
    if (found === undefined) {
      const { lockFile, patches } = installed.originOf(folders);
      const patch = patches.find((candidate) => candidate.name === name);
      if (patch !== undefined) return { refusal: patchedRefusal(name, name, patch.file) };
      if (declared !== undefined && lockFile !== undefined && usesPlugAndPlay(reader, lockFile))
        return { refusal: PLUG_AND_PLAY };
      if (lockFile !== undefined || overrides.length > 0)
        return { refusal: notInstalled(name, lockFile, declared !== undefined) };
      if (declared !== undefined) this.#addRange(name, declared.range);
      return { specifier };
    }
    const added = this.#locks.add(found);
    if ('refusal' in added) return added;
    const before = this.#ids.get(name) ?? added.id;
    if (before.split('#')[0] !== added.id.split('#')[0])
      return {
        refusal: `The files of this function import both ${before} and ${added.id}. Install one of them.`,
      };
    this.#ids.set(name, before);
    // The server compares the two, and so finds a lock file that is out of date.
    const isComparable = VERSION_RANGE.test(declared?.range ?? 'none') && !overrides.includes(name);
    this.ranges.set(name, isComparable ? declared?.range : version);
    return { specifier };
  }

  /**
   * @param {string} name
   * @param {unknown} range
   */
  #addRange(name, range) {
    const { packages = {}, lock = {} } = this.#settings.project;
    const id = new Map(Object.entries(packages)).get(name);
    this.ranges.set(name, range);
    if (id?.split('#')[0]?.endsWith(`@${String(range)}`) !== true) return;
    this.#ids.set(name, id);
    this.#locks.lock = { ...lock, ...this.#locks.lock };
  }
}

const PLUG_AND_PLAY =
  "The versions of yarn.lock are read from node_modules, which Yarn's Plug'n'Play does not write. " +
  'Run `yarn config set nodeLinker node-modules` and `yarn`, and deploy again.';

/**
 * @param {FolderReader} reader
 * @param {string} lockFile
 */
const usesPlugAndPlay = (reader, lockFile) =>
  ['.pnp.cjs', '.pnp.js'].some(
    (name) => reader.kindOf(posix.join(lockFile, '..', name)) === 'file',
  );

/**
 * @param {string} name
 * @param {string | undefined} lockFile without one, overrides make the ranges alone insufficient
 * @param {boolean} isDeclared
 */
function notInstalled(name, lockFile, isDeclared) {
  if (!isDeclared)
    return `${name} is neither in package.json nor a file of the folder. Install it, or correct the name.`;
  const cause = lockFile ?? 'the overrides of package.json';
  return lockFile?.endsWith('.json') === true
    ? `${lockFile} does not have ${name}. Run \`npm install\`, and deploy again.`
    : `The versions determined by ${cause} are read from node_modules, which lacks ${name}. ` +
        "Install the folder's packages, and deploy again.";
}
