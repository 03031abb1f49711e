/**
 * The `files` of a function: which one a relative import means, and its tree. They are all that such an
 * import can reach.
 */
import type { Project } from '@stormglass/contract';
import { fail, type Result, succeed } from '@stormglass/core';
import { parseSource, type SourceModule, type StripTypes } from './source-module.ts';

const EXTENSIONS = ['.js', '.ts', '.mjs', '.cjs', '.mts', '.cts', '.json'];
/** Imports any file as its text, as in Vite. */
const AS_TEXT = /\?raw$/u;
const TEXT_FILE =
  /\.(?:html?|txt|md|css|svg|xml|sql|[ct]sv|graphql|gql|pem|hbs|mustache|ejs|liquid|njk|te?m?pl)$/iu;
const NAMES_FOLDER = /\/(?!\.\.?\/)[^/]+\//u;

export const isRelative = (specifier: string): boolean => /^\.\.?(?:\/|$)/u.test(specifier);

/** Without `.` and inner `..`. The source's own folder is the empty path. */
function normalPath(path: string): string {
  const steps: string[] = [];
  for (const step of path.split('/')) {
    if (step === '..' && steps.length > 0 && steps.at(-1) !== '..') steps.pop();
    else if (step !== '.' && step !== '') steps.push(step);
  }
  return steps.join('/');
}

const candidatesOf = (path: string): readonly string[] => [
  path,
  ...EXTENSIONS.map((extension) => path + extension),
  // TypeScript's imports name the file that the compiler would write.
  path.replace(/\.([cm]?)js$/u, '.$1ts'),
  ...EXTENSIONS.map((extension) => normalPath(`${path}/index${extension}`)),
  ...['.tsx', '.jsx', '/index.tsx', '/index.jsx'].map((ending) => normalPath(path + ending)),
  path.replace(/\.js$/u, '.tsx'),
];

/** The path, then what it is if it leads back into the source's folders, whose names are not known. */
function* waysBack(path: string): Generator<string> {
  const step = /\.\.\/(?!\.\.\/)[^/]+\//u;
  let way = path;
  for (; step.test(way); way = way.replace(step, '')) yield way;
  yield way;
}

const ownOf = <T>(table: Readonly<Record<string, T>> | undefined, key: string): T | undefined =>
  table !== undefined && Object.hasOwn(table, key) ? table[key] : undefined;

export class SourceFiles {
  readonly project: Project | undefined;
  readonly #texts: ReadonlyMap<string, string>;
  /** Normal path → key. */
  readonly #keys: ReadonlyMap<string, string>;
  readonly #stripTypes: StripTypes;
  readonly #modules = new Map<string, Result<SourceModule>>();

  constructor(
    files: Readonly<Record<string, string>> | undefined,
    stripTypes: StripTypes,
    project?: Project,
  ) {
    this.project = project;
    this.#texts = new Map(Object.entries(files ?? {}));
    this.#keys = new Map(this.#texts.keys().map((key) => [normalPath(key), key]));
    this.#stripTypes = stripTypes;
  }

  /** The project's specifier in place of this one. A relative one begins at the source's folder. */
  aliasOf(specifier: string, from: string | undefined): string | undefined {
    return ownOf(ownOf(this.project?.aliases, from ?? ''), specifier);
  }

  /** The project's reason against importing this. */
  refusalOf(specifier: string): string | undefined {
    return ownOf(this.project?.refused, specifier);
  }

  /** The key of the file that `specifier` means in the file `from`, or in the source itself. */
  find(specifier: string, from: string | undefined): string | undefined {
    const alias = this.aliasOf(specifier, from);
    return alias === undefined ? this.#find(specifier, from) : this.#find(alias, undefined);
  }

  #find(written: string, from: string | undefined): string | undefined {
    if (!isRelative(written)) return undefined;
    const specifier = written.replace(AS_TEXT, '');
    const path = normalPath(from === undefined ? specifier : `${from}/../${specifier}`);
    const isOutside = normalPath(from ?? '').startsWith('../');
    // Only a folder's name can lead back. A missing `./tax.js` is not the source's `tax.js`.
    const paths = isOutside && NAMES_FOLDER.test(specifier) ? [...waysBack(path)] : [path];
    return this.#keys.get(paths.flatMap(candidatesOf).find((one) => this.#keys.has(one)) ?? '/');
  }

  textOf(file: string): string {
    return this.#texts.get(file) ?? '';
  }

  /** For a file that {@link isCode}. Fails with `syntax-error`. */
  moduleOf(file: string): Result<SourceModule> {
    const module = this.#modules.get(file) ?? this.#parse(file);
    this.#modules.set(file, module);
    return module;
  }

  /** The files that imports have reached so far. */
  parsed(): readonly SourceModule[] {
    return [...this.#modules.values()].flatMap((module) => (module.ok ? module.value : []));
  }

  #parse(file: string): Result<SourceModule> {
    const source = this.textOf(file);
    const language = /\.[cm]?ts$/u.test(file) ? 'typescript' : 'javascript';
    const module = parseSource(
      { source, language, project: this.project },
      this.#stripTypes,
      'use a name that ends in .ts',
    );
    return module.ok ? succeed({ ...module.value, file }) : fail({ ...module.failure, file });
  }
}

export const isCode = (file: string): boolean =>
  /(?:\.[cm]?[jt]s|\.[jt]sx|(?:^|\/)[^./]+)$/u.test(file);

/** Whether the import gives the file's text. */
export const isText = (file: string, specifier: string): boolean =>
  TEXT_FILE.test(file) ||
  (AS_TEXT.test(specifier) &&
    (/\.[jt]sx$/u.test(file) || !isCode(file)) &&
    !file.endsWith('.json'));
