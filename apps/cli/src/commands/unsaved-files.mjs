// Finds what an export would replace although it cannot be had again: work that the server has never had.
import { posix } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { EXIT_CODES, failureOf } from '../base/command-failure.mjs';
import { isObject } from '../base/user-text.mjs';
import {
  BUNDLE_FORMAT,
  entryPathsOf,
  functionAt,
  LISTS,
  MANIFEST_FILE,
  SETTINGS_FILE,
} from '../folder/folder-layout.mjs';
import { withoutDefaults } from '../folder/plan-folder.mjs';
import { holds } from '../folder/write-folder.mjs';

/**
 * @typedef {import('../base/server.mjs').Server} Server
 * @typedef {import('../folder/folder-reader.mjs').FolderReader} FolderReader
 * @typedef {import('../folder/plan-folder.mjs').Bundle} Bundle
 * @typedef {import('../folder/plan-folder.mjs').BundledFunction & Record<string, unknown>} Version
 * @typedef {{ server: Server, reader: FolderReader, bundle: Bundle }} Export
 */

/** The settings that say where a folder keeps a function, which no version has. */
const OF_FOLDER = new Set(['main', 'include', 'exclude', 'project', 'hashes']);
/** The settings that an export states although no folder needs to. */
const DERIVED = new Set(['form', 'export', 'packages', 'locked']);
const KEY = 'the key ';
const PINNED = /^([\w@/.-]+)\s*==\s*([\w.+!-]+)/u;

/**
 * Whether any version of the function or DAG fits. It asks for the newest first.
 *
 * @param {Server} server
 * @param {string} path such as `functions/pay`
 * @param {(version: Version) => boolean} fits
 */
async function hasVersion(server, path, fits) {
  for (let query = ''; ;) {
    /** @type {{ versions: { version: number }[], cursor?: string }} */
    const { versions, cursor } = await server.get(`/${path}/versions${query}`);
    for (const { version } of versions)
      if (fits(await server.get(`/${path}/versions/${version}`))) return true;
    if (cursor === undefined) return false;
    query = `?cursor=${cursor}`;
  }
}

/**
 * @param {Export} from
 * @param {Bundle['functions']} functions
 * @param {(version: Version) => boolean} fits
 */
async function hasAnyVersion({ server }, functions, fits) {
  for (const { name } of functions)
    if (await hasVersion(server, `functions/${name}`, fits)) return true;
  return false;
}

/**
 * @param {Export} from
 * @param {string} file
 * @param {unknown} planned the file's new content
 */
function isSavedCode(from, file, planned) {
  const { reader, bundle } = from;
  const users = bundle.functions.filter(
    ({ name, source, files, blobs }) =>
      functionAt(file) === name ||
      source === planned ||
      Object.keys({ ...files, ...blobs }).some(
        (one) => posix.basename(one) === posix.basename(file),
      ),
  );
  const bytes = reader.bytes(file);
  const text = attempt(() => reader.text(file));
  return hasAnyVersion(
    from,
    users,
    ({ source, files = {}, blobs = {} }) =>
      [source, ...Object.values(files)].some(
        (one) => one === text || bytes.equals(Buffer.from(one)),
      ) || Object.values(blobs).some((blob) => holds(reader, file, blob)),
  );
}

/**
 * A file that cannot be read as text or JSON equals nothing that the server has.
 *
 * @template T
 * @param {() => T} read
 */
function attempt(read) {
  try {
    return read();
  } catch (error) {
    if (failureOf(error).problem.file === undefined) throw error;
    return undefined;
  }
}

/**
 * Whether two definitions have the same values in these fields. A stated default equals none.
 *
 * @param {readonly string[]} fields
 * @param {Record<string, unknown>} one
 * @param {Record<string, unknown>} other
 */
function agreeIn(fields, one, other) {
  const [a, b] = [withoutDefaults(one), withoutDefaults(other)];
  return fields.every((field) => isDeepStrictEqual(a[field], b[field]));
}

/**
 * Whether saving the definition would change nothing; `undefined` if the server would refuse it.
 *
 * @param {Server} server
 * @param {string} list
 * @param {{ name: string }} definition
 * @returns {Promise<boolean | undefined>}
 */
function isUnchanged(server, list, definition) {
  const body = { stormglass: BUNDLE_FORMAT, onConflict: 'replace', [list]: [definition] };
  return server.send('POST', '/bundles?dryRun=true', JSON.stringify(body)).then(
    (answer) => JSON.parse(answer).unchanged.includes(`${list}/${definition.name}`),
    (/** @type {unknown} */ error) => {
      if (failureOf(error).exitCode !== EXIT_CODES.refused) throw error;
      return undefined;
    },
  );
}

/**
 * A file leaves out defaults that an export states, so the server compares it with what it has now.
 *
 * @param {Export} from
 * @param {string} file
 * @param {string} planned
 */
async function isSavedDefinition({ server, reader }, file, planned) {
  const [list, name] = [posix.dirname(file), posix.basename(file, '.json')];
  const local = attempt(() => reader.object(file));
  if (local === undefined) return false;
  const isCurrent =
    (await isUnchanged(server, list, { ...local, name })) ??
    isDeepStrictEqual(local, JSON.parse(planned));
  if (isCurrent || list !== 'dags') return isCurrent;
  const own = { edges: [], ...local, name };
  // The studio adds a layout, so a file without one has not removed it.
  const { layout: _layout, ...exported } = withoutDefaults(JSON.parse(planned));
  const fields = Object.keys({ ...exported, ...own }).filter((field) => field !== '$schema');
  return hasVersion(server, `dags/${name}`, (version) => agreeIn(fields, own, version));
}

/**
 * Each function's settings that the export changes or adds must be those of one of its versions.
 *
 * @param {Export} from
 * @param {string} planned
 */
async function areSavedSettings({ server, reader, bundle }, planned) {
  // Writing the file drops its comments.
  if (/\/[/*]/u.test(reader.text(SETTINGS_FILE).replaceAll(/"(?:[^"\\]|\\.)*"/gu, '')))
    return false;
  const { functions: next, ...ofAll } = JSON.parse(planned);
  for (const definition of bundle.functions) {
    const { name } = definition;
    const local = reader.objectAt(SETTINGS_FILE, ['functions', name]);
    const isInFolder =
      'main' in local || entryPathsOf(name).some((path) => reader.kindOf(path) === 'file');
    const exported = isInFolder ? (next[name] ?? {}) : {};
    const unstated = Object.keys(exported).filter(
      (field) =>
        field !== 'env' &&
        !OF_FOLDER.has(field) &&
        !DERIVED.has(field) &&
        !(field in local) &&
        !(field in ofAll),
    );
    // The server may have chosen a value itself, as it does with a limit of the space.
    /** @type {string[]} */
    const lacked = [];
    for (const field of unstated)
      if ((await isUnchanged(server, 'functions', { ...definition, [field]: undefined })) === false)
        lacked.push(field);
    const variables = reader.objectAt(SETTINGS_FILE, ['functions', name, 'env']);
    const lackedVariables = Object.keys(exported.env ?? {}).filter(
      (one) => !Object.hasOwn(variables, one),
    );
    const changed = Object.entries(local).filter(
      ([field, value]) => !OF_FOLDER.has(field) && !isDeepStrictEqual(value, next[name]?.[field]),
    );
    const stated = Object.entries(local).filter(
      ([field]) => !OF_FOLDER.has(field) && !DERIVED.has(field),
    );
    /** @param {Version} version its tables also have the entries that all functions share */
    const fits = (version) =>
      lacked.every((field) => !isDeepStrictEqual(version[field], exported[field])) &&
      lackedVariables.every(
        (one) => new Map(Object.entries(version.env ?? {})).get(one) !== exported.env[one],
      ) &&
      [...changed, ...stated].every(([field, value]) => {
        const saved = version[field];
        return isDeepStrictEqual(
          isObject(value) && isObject(saved) ? { ...saved, ...value } : value,
          saved,
        );
      });
    const differs = [changed, lacked, lackedVariables].some(({ length }) => length > 0);
    if (differs && !(await hasVersion(server, `functions/${name}`, fits))) return false;
  }
  return true;
}

/**
 * An export pins each package. That replaces a range, but no other pin that was never deployed.
 *
 * @param {Export} from
 * @param {string} file
 * @param {string} planned
 */
async function areSavedPackages(from, file, planned) {
  /** @param {string} text */
  const pinsIn = (text) =>
    file === MANIFEST_FILE
      ? Object.entries(JSON.parse(text).dependencies ?? {}).map((pin) => pin.join('=='))
      : text.split('\n').map((line) => line.trim());
  const local =
    file === MANIFEST_FILE ? JSON.stringify(from.reader.object(file)) : from.reader.text(file);
  const kept = new Set(pinsIn(planned));
  for (const pin of pinsIn(local).filter((one) => !kept.has(one))) {
    const [, name, exact] = PINNED.exec(pin) ?? [];
    if (name === undefined || !/^\d/u.test(exact ?? '')) continue;
    const users = from.bundle.functions.filter(({ packages = {} }) =>
      Object.hasOwn(packages, name),
    );
    if (!(await hasAnyVersion(from, users, ({ packages }) => packages?.[name] === exact)))
      return false;
  }
  return true;
}

/**
 * @param {Export} from
 * @param {string} file
 * @param {unknown} planned
 */
function isSaved(from, file, planned) {
  if (typeof planned !== 'string') return isSavedCode(from, file, planned);
  if (file === SETTINGS_FILE) return areSavedSettings(from, planned);
  if (file === MANIFEST_FILE || posix.basename(file) === 'requirements.txt')
    return areSavedPackages(from, file, planned);
  const isDefinition =
    [...LISTS, 'indexes'].includes(posix.dirname(file)) && !file.startsWith('functions/');
  return isDefinition ? isSavedDefinition(from, file, planned) : isSavedCode(from, file, planned);
}

/**
 * @param {Export} from
 * @param {ReadonlyMap<string, unknown>} planned the new content of each file
 * @param {readonly string[]} files those that the export changes or removes
 */
export async function unsavedAmong(from, planned, files) {
  const unsaved = [];
  for (const file of files)
    if (from.reader.kindOf(file) === 'file' && !(await isSaved(from, file, planned.get(file))))
      unsaved.push(file);
  return unsaved;
}

/**
 * Describes what a file has that the new bundle lacks; `undefined` if it has nothing more.
 *
 * @param {Server} server
 * @param {FolderReader} reader of the file's folder
 * @param {string} file
 * @param {Record<string, unknown>} bundle
 */
export async function lossInBundle(server, reader, file, bundle) {
  if (reader.kindOf(file) !== 'file' || reader.sizeOf(file) === 0) return undefined;
  const old = attempt(() => reader.object(file));
  if (typeof old?.['stormglass'] !== 'number') return 'is not a bundle';
  const [had, kept] = [contentsOf(old), contentsOf(bundle)];
  const [first, ...more] = [...had.keys()].filter((name) => !kept.has(name));
  if (first !== undefined)
    return `has ${first}${more.length > 0 ? ` and ${more.length} more` : ''}, which this export lacks`;
  for (const [path, definition] of had) {
    const next = kept.get(path) ?? {};
    const changed = Object.keys({ ...definition, ...next }).filter(
      (field) => !isDeepStrictEqual(definition[field], next[field]),
    );
    if (changed.length === 0 || path.startsWith(KEY)) continue;
    const hasVersions = /^(?:functions|dags)\//u.test(path);
    if (
      !hasVersions ||
      !(await hasVersion(server, path, (one) => agreeIn(changed, definition, one)))
    )
      return `has a version of ${path} that the server has never had, or does not keep`;
  }
  return undefined;
}

/**
 * A bundle's definitions and keys, by the words that name them in a message.
 *
 * @param {Record<string, unknown>} bundle
 */
const contentsOf = (bundle) =>
  new Map(
    ['functions', 'dag', 'dags', 'triggers', 'indexes', 'data'].flatMap((list) =>
      [bundle[list]]
        .flat()
        .filter(isObject)
        .map((one) => {
          const path = `${list.replace(/^dag$/u, 'dags')}/${String(one['name'])}`;
          return /** @type {const} */ ([list === 'data' ? KEY + String(one['key']) : path, one]);
        }),
    ),
  );
