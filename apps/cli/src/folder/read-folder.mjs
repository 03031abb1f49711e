// Makes a bundle of a folder, and finds the file and line that a refusal of that bundle means.
import { join, posix } from 'node:path';
import { CommandFailure, unreadable } from '../base/command-failure.mjs';
import {
  BUNDLE_FORMAT,
  functionAt,
  isIndexFile,
  languageOf,
  LISTS,
  SETTINGS_FILE,
} from './folder-layout.mjs';
import { FunctionImports, resolversOf, tableOf } from './imports.mjs';
import { refuseIneffective } from './ineffective.mjs';
import { whyNoIntegrity } from './lock-files.mjs';
import { USUAL_TARGET } from './markers.mjs';
import { findPassedOver, isDeclaration, mayDefine } from './passed-over.mjs';
import { PythonFiles } from './python-files.mjs';
import { environmentNamed, passedOnOf, patternsOf, readSettings, settingsOf } from './settings.mjs';
import { findUnsentData } from './unsent-data.mjs';
import { isObject, placeAt, withFields, wrongFieldOf } from '../base/user-text.mjs';

/**
 * @typedef {import('./folder-reader.mjs').FolderReader} FolderReader
 * @typedef {import('../base/command-failure.mjs').Problem} Problem
 * @typedef {import('./settings.mjs').FunctionSettings} Settings
 */

/** @param {string} path */
const isPython = (path) => languageOf(path) === 'python';

/**
 * The path of each function's source, by name. A script wins over a Python file of its name.
 *
 * @param {FolderReader} reader
 * @param {Settings} settings
 */
function findEntries(reader, settings) {
  /** @type {Map<string, string>} */
  const entries = new Map();
  for (const path of reader.list('functions').flatMap((one) => [one, ...reader.list(one)])) {
    const name = functionAt(path);
    if (name === undefined || reader.kindOf(path) !== 'file') continue;
    if (settings.get(name)?.['main'] !== undefined) continue;
    const rival = entries.get(name);
    if (rival !== undefined && isPython(path) && !isPython(rival)) continue;
    if (rival !== undefined && isPython(path) === isPython(rival)) {
      const detail = `${rival} also defines the function ${name}. Remove or rename one.`;
      throw unreadable(detail, { file: path });
    }
    entries.set(name, path);
  }
  for (const [name, { main }] of settings) {
    if (typeof main === 'string' && reader.kindOf(main) === 'file')
      entries.set(name, posix.normalize(main));
    if (entries.has(name)) continue;
    const file = main === undefined ? `functions/${name}.js, .ts or .py` : JSON.stringify(main);
    const place = reader.placeOf(SETTINGS_FILE, ['functions', name]);
    throw unreadable(`There is no file ${file}. Correct the name, or remove its settings.`, place);
  }
  return entries;
}

/** The ways to export a function, those first that the server prefers. */
const EXPORTS = [
  /\bexport\s+default\b/u,
  /\bexport\b.*\b(?:handler|main)\b|\b(?:module\.)?exports\.(?:handler|main)\b/u,
  /\b(?:export|(?:module\.)?exports)\b/u,
];

/** @param {string} source */
const placeOfExport = (source) =>
  placeAt(source, EXPORTS.map((form) => source.search(form)).find((at) => at !== -1) ?? 0);

export class FolderBundle {
  #reader;
  #settings;
  #entries;
  /** @type {Map<string, FunctionImports>} */
  #imports = new Map();
  /** @type {Map<string, PythonFiles>} */
  #python = new Map();
  #target;
  /** @type {Map<string, string>} The functions that are sent, as JSON text, by name. */
  #functions = new Map();
  /** @type {Map<string, string>} The texts of the DAGs, triggers and indexes, by path. */
  #bodies = new Map();
  /** @type {Map<string, string>} By path, why a Python file is not a function. */
  #helpers = new Map();
  /** @type {Map<string, CommandFailure>} By name, the Python files that were left out as they were read. */
  unread = new Map();
  /** @type {string[][]} The paths in stormglass.json of the variables of all functions; the last wins. */
  #sharedEnvs = [['env']];

  /**
   * @param {FolderReader} reader
   * @param {string} [environment]
   * @param {import('./markers.mjs').PythonTarget} [target] for the markers of Python's packages
   */
  constructor(reader, environment, target = USUAL_TARGET) {
    this.#reader = reader;
    this.#target = target;
    if ([...LISTS, 'indexes'].every((list) => reader.kindOf(list) !== 'folder')) {
      const what = reader.kindOf('.') === 'folder' ? 'has no folder functions/' : 'is not a folder';
      const name = reader.folder === '.' ? 'This folder' : reader.folder;
      throw unreadable(`${name} ${what}. \`stormglass new FOLDER\` starts one.`);
    }
    const { functions, environments } = readSettings(reader);
    this.#settings = functions;
    if (environment !== undefined)
      this.#sharedEnvs.push([
        'environments',
        environmentNamed(environments, environment).name,
        'env',
      ]);
    this.#entries = findEntries(reader, this.#settings);
    const resolvers = resolversOf(reader);
    for (const [name, entry] of this.#entries) {
      try {
        this.#functions.set(name, JSON.stringify(this.#functionOf(name, entry, resolvers)));
      } catch (error) {
        if (!(error instanceof CommandFailure) || !isPython(entry)) throw error;
        this.unread.set(name, error);
      }
    }
    this.#readBodiesIn('dags');
    this.#readBodiesIn('triggers');
    this.#readBodiesIn('indexes');
    for (const [name, error] of this.unread)
      if (!this.leaveOut({ ...error.problem, function: name })) throw error;
  }

  /** @returns {Record<string, string[]>} the items of each list, as JSON text */
  get lists() {
    /** @param {string} list */
    const bodiesIn = (list) =>
      [...this.#bodies].flatMap(([path, text]) => (path.startsWith(`${list}/`) ? text : []));
    return {
      functions: [...this.#functions.values()],
      dags: bodiesIn('dags'),
      triggers: bodiesIn('triggers'),
      indexes: bodiesIn('indexes'),
    };
  }

  /**
   * Whether a Python file may be a helper of a folder of scripts, such as one that makes fixtures. Only its
   * place says that it is a function.
   *
   * @param {string} name
   */
  mayBeHelper(name) {
    const paths = [...this.#entries.values()];
    if (!isPython(this.#entries.get(name) ?? '') || paths.every(isPython)) return false;
    const others = [...this.#functions].flatMap(([one, text]) => (one === name ? [] : text));
    const texts = [...others, ...this.#bodies.values()];
    const spellings = [`'${name}'`, `"${name}"`, `\\"${name}\\"`, `\`${name}\``];
    return (
      !this.#settings.has(name) &&
      !texts.some((text) => spellings.some((spelling) => text.includes(spelling)))
    );
  }

  /**
   * Leaves out the file that a refusal is about, if that may be a helper. Returns whether it has.
   *
   * @param {Problem} problem
   */
  leaveOut({ type, function: name = '', dag, trigger, detail }) {
    // A helper that has ever run has no syntax error.
    if (
      ['syntax-error', 'ineffective-declaration'].includes(type) ||
      (dag ?? trigger) !== undefined ||
      !this.mayBeHelper(name)
    )
      return false;
    const reason = `it does not run as a function (deploying it would fail with "${detail}")`;
    this.#helpers.set(this.#entries.get(name) ?? '', reason);
    for (const table of [this.#entries, this.#functions, this.#python]) table.delete(name);
    return true;
  }

  /**
   * Throws if the folder has a declaration that can never take effect.
   *
   * @param {{ withPackages: boolean }} options false if the server's Python is not known
   */
  checkDeclarations({ withPackages }) {
    /** @type {import('./ineffective.mjs').Ineffective[]} */
    const found = [];
    for (const { file, reason } of this.passedOver)
      if (isDeclaration(this.#reader, file))
        found.push({
          id: 'misplaced-file',
          detail: `${file} is not deployed: ${reason}. Rename it, or move it away.`,
        });
    for (const { requirements } of withPackages ? this.#python.values() : [])
      for (const detail of requirements.unmet) found.push({ id: 'unusable-packages', detail });
    refuseIneffective(found);
  }

  /** The blobs of the Python functions, with their paths. */
  get blobs() {
    return [...this.#python.values()].flatMap((code) =>
      Array.from(code.blobs, ([name, blob]) => {
        const file = code.pathOf(name);
        return { ...blob, file, path: join(this.#reader.folder, file) };
      }),
    );
  }

  /** By the name of each Python function, the data that it gets although no code or setting names it. */
  get unnamedData() {
    return new Map(Array.from(this.#python, ([name, { unnamed }]) => [name, unnamed]));
  }

  /** The paths of all that is sent. */
  get #sent() {
    const ofFunctions = [...this.#imports.values(), ...this.#python.values()].flatMap((code) =>
      ['', ...code.files.keys()].map((file) => code.pathOf(file)),
    );
    return [...ofFunctions, ...this.blobs.map(({ file }) => file), ...this.#bodies.keys()];
  }

  get passedOver() {
    const python = [...this.#python.values()];
    const found = findPassedOver(this.#reader, new Set(this.#sent));
    return found
      .filter(({ file }) => !python.some((one) => one.hasOwnFolder && one.accountsFor(file)))
      .map((unaccounted) => {
        const { file } = unaccounted;
        const rival = isPython(file) ? this.#entries.get(functionAt(file) ?? '') : undefined;
        const reason = rival === undefined ? this.#helpers.get(file) : `${rival} has the same name`;
        return reason === undefined ? unaccounted : { file, reason };
      });
  }

  /** The files in `passedOver` that may be meant as a function, a DAG or a trigger. */
  get missedDefinitions() {
    return this.passedOver.filter(({ file }) => mayDefine(this.#reader, file, this.#entries));
  }

  /** Whether the bundle depends on the server's Python. */
  get hasMarkers() {
    return [...this.#python.values()].some(({ requirements }) => requirements.hasMarkers);
  }

  /** Sentences about the parts of Python functions that are not sent. */
  get remarks() {
    const python = [...this.#python.values()];
    const folders = new Set(Array.from(this.#entries.values(), (entry) => posix.dirname(entry)));
    const unsent = findUnsentData(this.#reader, python, this.#sent, folders).map(
      (path) =>
        `${path} is not deployed: no function names it. A function in a folder of its own, such as ` +
        'functions/NAME/main.py, gets all the files there.',
    );
    return [...new Set([...python.flatMap(({ remarks }) => remarks), ...unsent])];
  }

  /** The versions that are sent without an integrity, by the cause. */
  get unverified() {
    const all = [...new Map([...this.#imports.values()].flatMap((one) => [...one.unverified]))];
    return Array.from(new Set(all.map(([, file]) => file)), (lockFile) => ({
      packages: all.flatMap(([id, file]) => (file === lockFile ? [id] : [])),
      reason: whyNoIntegrity(this.#reader, lockFile),
    }));
  }

  /**
   * The path in the folder of a function's source, or of one of its `files`.
   *
   * @param {string} name
   * @param {string} [file]
   */
  pathOf(name, file = '') {
    return (this.#imports.get(name) ?? this.#python.get(name))?.pathOf(file) ?? name;
  }

  /** The bundle as JSON. */
  get text() {
    const { consistency } = this.#reader.object(SETTINGS_FILE);
    const withLevel = (/** @type {string} */ dag) =>
      consistency === undefined || 'consistency' in JSON.parse(dag)
        ? dag
        : withFields(dag, { consistency });
    const lists = Object.entries(this.lists).map(
      ([list, items]) =>
        `"${list}":[${(list === 'dags' ? items.map(withLevel) : items).join(',')}]`,
    );
    const forServer = passedOnOf(this.#reader.object(SETTINGS_FILE));
    return withFields(`{"stormglass":${BUNDLE_FORMAT},${lists.join(',')}}`, forServer);
  }

  /**
   * @param {string} name
   * @param {string} entry
   * @param {ReturnType<typeof resolversOf>} resolvers
   */
  #functionOf(name, entry, resolvers) {
    const reader = this.#reader;
    const own = this.#settings.get(name) ?? {};
    const { timeoutMs, memoryMb, export: exported, form } = own;
    const source = reader.text(entry);
    if (source.trim() === '')
      throw unreadable('The file is empty.', { file: entry, line: 1, column: 1 });
    const packages = reader.objectAt(SETTINGS_FILE, ['functions', name, 'packages']);
    const project = reader.objectAt(SETTINGS_FILE, ['functions', name, 'project']);
    const [include, exclude] = [
      patternsOf(reader, name, 'include'),
      patternsOf(reader, name, 'exclude'),
    ];
    if (!isPython(entry) && include.length + exclude.length > 0) {
      const detail =
        '"include" and "exclude" are for Python. A script is sent with the files that it imports.';
      throw unreadable(detail, reader.placeOf(SETTINGS_FILE, ['functions', name]));
    }
    const imports =
      languageOf(entry) === 'python'
        ? new PythonFiles(reader, entry, { packages, include, exclude }, this.#target)
        : new FunctionImports(resolvers, entry, { packages, project });
    if (imports instanceof PythonFiles) this.#python.set(name, imports);
    else this.#imports.set(name, imports);
    return {
      name,
      source,
      language: languageOf(entry),
      timeoutMs,
      memoryMb,
      ...settingsOf(own),
      consistency: own['consistency'] ?? reader.object(SETTINGS_FILE)['consistency'],
      ...passedOnOf(own),
      env:
        tableOf(
          this.#envsOf(name).flatMap((path) =>
            Object.entries(reader.objectAt(SETTINGS_FILE, path)),
          ),
        ) ?? own['env'],
      export: exported,
      form,
      ...this.#packagesOf(name),
      files: tableOf(imports.files),
      blobs: tableOf(this.#python.get(name)?.blobs ?? []),
      project: this.#imports.get(name)?.project,
    };
  }

  /** @param {string} name */
  #packagesOf(name) {
    const python = this.#python.get(name);
    const own = this.#reader.objectAt(SETTINGS_FILE, ['functions', name, 'hashes']);
    return {
      locked: this.#settings.get(name)?.['locked'] ?? (python?.isLocked || undefined),
      packages: tableOf((python ?? this.#imports.get(name))?.ranges ?? []),
      hashes: tableOf([...(python?.hashes ?? []), ...Object.entries(own)]),
    };
  }

  /** @param {string} name */
  #envsOf(name) {
    return [...this.#sharedEnvs, ['functions', name, 'env']];
  }

  /** @param {string} list */
  #readBodiesIn(list) {
    const reader = this.#reader;
    for (const path of reader.list(list)) {
      if (!path.endsWith('.json') || reader.kindOf(path) !== 'file') continue;
      if (list === 'indexes' && !isIndexFile(reader, path)) continue;
      // Parsing locates a syntax error. The text itself is sent, so that numbers keep their digits.
      reader.object(path);
      const name = posix.basename(path, '.json');
      this.#bodies.set(path, withFields(reader.text(path), { name }));
    }
  }

  /**
   * The problem with the place of its cause in the folder.
   *
   * @param {Problem} problem
   * @returns {Problem}
   */
  locate(problem) {
    // It names each of its definitions itself.
    if (problem.type === 'ineffective-declaration') return problem;
    const [list, index, ...field] = wrongFieldOf(problem);
    if (index === undefined && Object.hasOwn(this.#reader.object(SETTINGS_FILE), list ?? ''))
      return { ...problem, ...this.#reader.placeOf(SETTINGS_FILE, [list ?? '']) };
    if (list === 'indexes') return this.#locateInIndex(problem, index, field);
    const isInList = LISTS.includes(list ?? '') && index !== undefined;
    const path = isInList ? field : wrongFieldOf(problem);
    const said = isInList ? detailAt(problem, path) : problem.detail;
    const detail = problem.type === 'route-taken' ? `${said} ${PRUNE_ADVICE}` : said;
    return { ...problem, detail, ...this.#placeOf(problem, path) };
  }

  /**
   * @param {Problem} problem
   * @param {string | undefined} at the number of the index; none if the whole list is wrong
   * @param {readonly string[]} path
   * @returns {Problem}
   */
  #locateInIndex(problem, at, path) {
    const file = [...this.#bodies.keys()].filter((key) => key.startsWith('indexes/'))[Number(at)];
    if (file === undefined) return problem;
    return { ...problem, detail: detailAt(problem, path), ...this.#reader.placeOf(file, path) };
  }

  /**
   * @param {Problem} problem
   * @param {readonly string[]} path of the wrong field in its function, DAG or trigger
   */
  #placeOf(problem, path) {
    const { trigger, dag, function: name = '', node, edge } = problem;
    const file = trigger === undefined ? `dags/${dag}.json` : `triggers/${trigger}.json`;
    if ((trigger ?? dag) === undefined) return this.#placeInFunction(problem, name, path);
    if (this.#reader.kindOf(file) !== 'file') return {};
    const { nodes } = this.#reader.object(file);
    const nodeAt = Array.isArray(nodes)
      ? nodes.findLastIndex((candidate) => candidate?.id === node)
      : -1;
    const guesses = [
      path,
      edge === undefined ? [] : ['edges', String(edge)],
      nodeAt < 0 ? [] : ['nodes', String(nodeAt)],
      problem.field?.split('/') ?? [],
      [FIELDS_OF_PROBLEMS.get(problem.type) ?? ''],
    ];
    return this.#reader.placeOf(file, guesses.find(({ length }) => length > 0) ?? []);
  }

  /**
   * @param {Problem} problem
   * @param {string} name
   * @param {readonly string[]} fieldPath
   */
  #placeInFunction({ file, line, column, package: dependency, error }, name, fieldPath) {
    const entry = this.#entries.get(name);
    if (entry === undefined) return {};
    const isOfRange = dependency !== undefined && line === undefined;
    const path = isOfRange ? ['packages', dependency] : fieldPath;
    const [field = '', member = ''] = path;
    const envPath = this.#envsOf(name).findLast((env) =>
      Object.hasOwn(this.#reader.objectAt(SETTINGS_FILE, env), member),
    );
    if (field === 'env' && envPath !== undefined)
      return this.#reader.placeOf(SETTINGS_FILE, [...envPath, member]);
    const setting = this.#settings.get(name)?.[field];
    const isOwn = isObject(setting) && member in setting;
    const declared = this.#imports.get(name)?.declarations.get(member);
    if (field === 'packages' && !isOwn && declared !== undefined)
      return this.#reader.placeOf(declared.file, declared.field);
    const required = this.#python.get(name)?.requirements.placeOf(member);
    if (field === 'packages' && !isOwn && required !== undefined) return required;
    if (setting !== undefined)
      return this.#reader.placeOf(SETTINGS_FILE, ['functions', name, ...path]);
    // An export that is not a function fails where no line of the source runs.
    if (line === undefined && error?.name === 'TypeError')
      return { file: entry, ...placeOfExport(this.#reader.text(entry)) };
    return { file: file === undefined ? entry : posix.join(entry, '..', file), line, column };
  }
}

/**
 * The first of a problem's `errors`, with the path inside its file instead of that inside the bundle.
 *
 * @param {Problem} problem
 * @param {readonly string[]} path
 */
const detailAt = ({ errors, detail }, path) =>
  errors?.[0] === undefined || path.length === 0
    ? detail
    : `${path.join('/')}: ${errors[0].message}.`;

const PRUNE_ADVICE = 'To delete one of this folder, remove its file and deploy with --prune.';

/** The field of a DAG or trigger that a problem of this type is about. */
const FIELDS_OF_PROBLEMS = new Map([
  ['dag-cycle', 'edges'],
  ['dag-empty', 'nodes'],
  ['unknown-function', 'function'],
  ['unknown-dag', 'dag'],
  ['unknown-parameter', 'arguments'],
  ['route-taken', 'http'],
]);
