// Finds the file that an import means when its name is no path: by `paths` and `baseUrl` of tsconfig.json, by
// `imports` of package.json, or as a workspace or a linked folder. Such a name must never reach a registry.
import { posix } from 'node:path';
import { meaningsOf, packageNameOf } from './folder-layout.mjs';
import { foldersFrom, pathFrom } from './manifests.mjs';
import { isObject } from '../base/user-text.mjs';

/**
 * @typedef {import('./folder-reader.mjs').FolderReader} FolderReader
 * @typedef {{ path: string } | { specifier: string } | { refusal: string }} Meaning a file, a package, or
 * why the import is refused
 * @typedef {object} CompilerOptions
 * @property {string} [baseUrl]
 * @property {Record<string, unknown>} [paths]
 * @property {string} [folderOfPaths]
 * @property {string} [jsx]
 * @property {string} [jsxImportSource]
 * @property {string} [jsxFactory]
 * @property {string} [jsxFragmentFactory]
 * @typedef {Partial<Record<'importSource' | 'factory' | 'fragment', string | undefined>>} Jsx
 */

const CONFIGS = ['tsconfig.json', 'jsconfig.json'];
const CONDITIONS = new Set(['worker', 'node', 'import', 'module', 'require', 'default']);
const LINKED = /^(?:(?:file|link|portal):(?<path>.*)|(?<bare>\.\.?(?:\/.*)?))$/u;
const EXTENDS_MAX = 20;

/**
 * The targets of the entry that fits best, with its star filled in. `undefined` if no entry fits.
 *
 * @param {Record<string, unknown>} table `paths`, `imports` or `exports`
 * @param {string} specifier
 */
function lookUp(table, specifier) {
  const patterns = Object.keys(table).filter((key) => {
    const [before = '', after] = key.split('*');
    return (
      after !== undefined &&
      specifier.startsWith(before) &&
      specifier.slice(before.length).endsWith(after)
    );
  });
  const [key] = Object.hasOwn(table, specifier)
    ? [specifier]
    : patterns.toSorted((a, b) => b.indexOf('*') - a.indexOf('*') || b.length - a.length);
  if (key === undefined) return undefined;
  const star = specifier.slice(
    key.indexOf('*'),
    specifier.length - (key.split('*')[1] ?? '').length,
  );
  return {
    key,
    targets: targetsIn(table[key]).map((target) => target.replaceAll('*', () => star)),
  };
}

/**
 * @param {unknown} value a path, a list of choices, or choices by condition
 * @returns {string[]}
 */
function targetsIn(value) {
  if (typeof value === 'string') return [value];
  if (Array.isArray(value)) return value.flatMap(targetsIn);
  const entries = isObject(value) ? Object.entries(value) : [];
  return entries.flatMap(([condition, one]) => (CONDITIONS.has(condition) ? targetsIn(one) : []));
}

export class OwnCode {
  #reader;
  #manifests;

  /**
   * @param {FolderReader} reader
   * @param {import('./manifests.mjs').Manifests} manifests
   */
  constructor(reader, manifests) {
    this.#reader = reader;
    this.#manifests = manifests;
  }

  /**
   * The meaning of a name that tsconfig.json or `imports` gives; `undefined` if it has none there.
   *
   * @param {string} path of the importing file
   * @param {string} specifier
   * @returns {Meaning | undefined}
   */
  mapped(path, specifier) {
    const config = this.#configOf(path);
    const {
      baseUrl,
      paths = {},
      folderOfPaths = '.',
    } = config === undefined ? {} : this.#optionsIn(config);
    const { key = '*', targets = [] } = lookUp(paths, specifier) ?? {};
    const found =
      this.#fileAmong(baseUrl ?? folderOfPaths, targets) ??
      (baseUrl === undefined ? undefined : this.#fileAmong(baseUrl, [specifier]));
    if (found !== undefined) return found;
    if (specifier.startsWith('#')) return this.#byImports(path, specifier);
    // TypeScript would fall back to the installed packages, as a pattern for all names intends.
    if (key === '*' || this.#manifests.declarationOf(path, packageNameOf(specifier)))
      return undefined;
    return {
      refusal: `"paths" of ${config} maps ${specifier} to ${targets.join(' or ')}, which is missing.`,
    };
  }

  /**
   * How a file's JSX is compiled, by its own pragmas or else by tsconfig.json; `undefined` if neither says.
   *
   * @param {string} path
   * @param {string} text
   * @returns {Jsx | undefined}
   */
  jsxOf(path, text) {
    const config = this.#configOf(path);
    const options = config === undefined ? {} : this.#optionsIn(config);
    /** @param {string} name */
    const pragma = (name) =>
      new RegExp(String.raw`^\s*(?:/\*+|\*|//)\s*@${name}\s+([^\s*]+)`, 'mu').exec(text)?.[1];
    const [ownSource, ownFactory] = [pragma('jsxImportSource'), pragma('jsx')];
    if (ownSource !== undefined) return { importSource: ownSource };
    if (ownFactory !== undefined || options.jsx === 'react')
      return {
        factory: ownFactory ?? options.jsxFactory,
        fragment: pragma('jsxFrag') ?? options.jsxFragmentFactory,
      };
    const isAutomatic = options.jsx?.startsWith('react-jsx') === true;
    const importSource = options.jsxImportSource ?? (isAutomatic ? 'react' : undefined);
    return importSource === undefined ? undefined : { importSource };
  }

  /**
   * The folder of a package of the project itself: the importer's own, a linked one or a workspace.
   *
   * @param {string} path of the importing file
   * @param {string} name
   */
  folderOfPackage(path, name) {
    const own = this.#manifests.nearest(path);
    const manifest = own === undefined ? {} : this.#manifests.in(own);
    if (manifest['name'] === name && manifest['exports'] !== undefined) return own;
    const { folder = '.', range = '' } = this.#manifests.declarationOf(path, name) ?? {};
    const { path: linked, bare } = LINKED.exec(range)?.groups ?? {};
    const target = linked ?? bare;
    return target === undefined
      ? this.#manifests.workspaceNamed(path, name)
      : pathFrom(this.#reader, '.', posix.isAbsolute(target) ? target : posix.join(folder, target));
  }

  /**
   * The file that a specifier means in the folder of its package.
   *
   * @param {string} folder
   * @param {string} specifier
   * @returns {Meaning}
   */
  inPackage(folder, specifier) {
    const subpath = `.${specifier.slice(packageNameOf(specifier).length)}`;
    const { exports, main, module } = this.#manifests.in(folder);
    const hasPaths = isObject(exports) && Object.keys(exports).some((key) => key.startsWith('.'));
    const targets =
      exports === undefined
        ? targetsIn(subpath === '.' ? [main, module, './index'] : subpath)
        : (lookUp(hasPaths ? exports : { '.': exports }, subpath)?.targets ?? []);
    const what = targets[0] === undefined ? `exports no ${subpath}` : `has no file ${targets[0]}`;
    return (
      this.#fileAmong(folder, targets) ?? {
        refusal: `${specifier} is your own package in ${folder}, which ${what}.`,
      }
    );
  }

  /**
   * @param {string} path
   * @param {string} specifier
   * @returns {Meaning}
   */
  #byImports(path, specifier) {
    const folder = this.#manifests.nearest(path) ?? '.';
    const { imports } = this.#manifests.in(folder);
    const { targets = [] } = lookUp(isObject(imports) ? imports : {}, specifier) ?? {};
    if (targets[0]?.startsWith('./') === false) return { specifier: targets[0] };
    const refusal = `"imports" of package.json has no file for ${specifier}.`;
    return this.#fileAmong(folder, targets) ?? { refusal };
  }

  /**
   * @param {string} folder
   * @param {readonly string[]} targets
   */
  #fileAmong(folder, targets) {
    const path = targets
      .flatMap((target) => meaningsOf(posix.join(folder, target)))
      .find(
        (candidate) =>
          !/(?:^|\/)node_modules\/|\.d\.[cm]?ts$/u.test(candidate) &&
          this.#reader.kindOf(candidate) === 'file',
      );
    return path === undefined ? undefined : { path };
  }

  /** @param {string} path */
  #configOf(path) {
    return this.#manifests
      .foldersOf(path)
      .flatMap((folder) => CONFIGS.map((name) => posix.join(folder, name)))
      .find((file) => this.#reader.kindOf(file) === 'file');
  }

  /**
   * @param {string} file a tsconfig.json
   * @returns {CompilerOptions}
   */
  #optionsIn(file, depth = 0) {
    const reader = this.#reader;
    const folder = posix.dirname(file);
    const bases = targetsIn(depth < EXTENDS_MAX && reader.object(file)['extends']).flatMap(
      (name) => {
        const stems = name.startsWith('.')
          ? [posix.join(folder, name)]
          : foldersFrom(reader, folder).map((above) => posix.join(above, 'node_modules', name));
        const files = stems.flatMap((stem) => [stem, `${stem}.json`, `${stem}/tsconfig.json`]);
        return files.find((candidate) => reader.kindOf(candidate) === 'file') ?? [];
      },
    );
    const { baseUrl, paths, ...others } = reader.objectAt(file, ['compilerOptions']);
    const ofJsx = Object.entries(others).filter(
      ([name, value]) => name.startsWith('jsx') && typeof value === 'string',
    );
    return Object.assign(
      {},
      ...bases.map((base) => this.#optionsIn(base, depth + 1)),
      typeof baseUrl === 'string' && { baseUrl: posix.join(folder, baseUrl) },
      isObject(paths) && { paths, folderOfPaths: folder },
      Object.fromEntries(ofJsx),
    );
  }
}
