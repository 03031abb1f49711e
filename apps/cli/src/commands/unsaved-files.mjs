// Finds what an export would replace although it cannot be had again: work that the server has never had.
import { posix } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { EXIT_CODES, failureOf } from '../base/command-failure.mjs';
import { isObject } from '../base/user-text.mjs';
import {
  BUNDLE_FORMAT,
  functionAt,
  LISTS,
  MANIFEST_FILE,
  SETTINGS_FILE,
} from '../folder/folder-layout.mjs';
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
  const body = { stormglass: BUNDLE_FORMAT, onConflict: 'replace', [list]: [{ ...local, name }] };
  const isCurrent = await server.send('POST', '/bundles?dryRun=true', JSON.stringify(body)).then(
    (answer) => JSON.parse(answer).unchanged.includes(`${list}/${name}`),
    (/** @type {unknown} */ error) => {
      if (failureOf(error).exitCode !== EXIT_CODES.refused) throw error;
      return isDeepStrictEqual(local, JSON.parse(planned));
    },
  );
  if (isCurrent || list !== 'dags') return isCurrent;
  const own = { edges: [], ...local, name };
  return hasVersion(server, `dags/${name}`, (version) =>
    Object.entries(own).every(
      ([field, value]) => field === '$schema' || isDeepStrictEqual(value, version[field]),
    ),
  );
}

/**
 * Each function's settings that the export changes must be those of one of its versions.
 *
 * @param {Export} from
 * @param {string} planned
 */
async function areSavedSettings({ server, reader, bundle }, planned) {
  // Writing the file drops its comments.
  if (/\/[/*]/u.test(reader.text(SETTINGS_FILE).replaceAll(/"(?:[^"\\]|\\.)*"/gu, '')))
    return false;
  const next = JSON.parse(planned).functions;
  for (const { name } of bundle.functions) {
    const changed = Object.entries(reader.objectAt(SETTINGS_FILE, ['functions', name])).filter(
      ([field, value]) => !OF_FOLDER.has(field) && !isDeepStrictEqual(value, next[name]?.[field]),
    );
    /** @param {Version} version its tables also have the entries that all functions share */
    const fits = (version) =>
      changed.every(([field, value]) => {
        const saved = version[field];
        return isDeepStrictEqual(
          isObject(value) && isObject(saved) ? { ...saved, ...value } : value,
          saved,
        );
      });
    if (changed.length > 0 && !(await hasVersion(server, `functions/${name}`, fits))) return false;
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
 * @param {FolderReader} reader of the file's folder
 * @param {string} file
 * @param {Record<string, unknown>} bundle
 */
export function lossInBundle(reader, file, bundle) {
  if (reader.kindOf(file) !== 'file' || reader.sizeOf(file) === 0) return undefined;
  const old = attempt(() => reader.object(file));
  if (typeof old?.['stormglass'] !== 'number') return 'is not a bundle';
  /** @param {Record<string, unknown>} one */
  const namesIn = (one) =>
    ['functions', 'dag', 'dags', 'triggers', 'indexes', 'data'].flatMap((list) =>
      [one[list]]
        .flat()
        .filter(isObject)
        .map(({ name, key }) =>
          list === 'data'
            ? `the key ${String(key)}`
            : `${list.replace(/^dag$/u, 'dags')}/${String(name)}`,
        ),
    );
  const kept = new Set(namesIn(bundle));
  const [first, ...more] = namesIn(old).filter((name) => !kept.has(name));
  return (
    first &&
    `has ${first}${more.length > 0 ? ` and ${more.length} more` : ''}, which this export lacks`
  );
}
