// Reads stormglass.json: the project, the settings of functions, their variables, and the environments.
import { dirname, join, relative, resolve } from 'node:path';
import { unreadable, wrongUsage } from '../base/command-failure.mjs';
import { MANIFEST_FILE, SETTINGS_FILE } from './folder-layout.mjs';
import { FolderReader } from './folder-reader.mjs';

/**
 * @typedef {Map<string, Record<string, unknown>>} FunctionSettings by function
 * @typedef {object} Environment
 * @property {string} name
 * @property {string} url
 * @property {Record<string, unknown>} env
 */

const FIELDS = [
  'project',
  'exclusive',
  'consistency',
  'functions',
  'hosts',
  'env',
  'environments',
  '$schema',
];
/** The settings that pass between this file and the server as they are. A test holds them to core. */
export const SETTING_NAMES = [
  'runName',
  'objective',
  'onFailure',
  'limits',
  'onMismatch',
  'consistency',
  'needs',
  'streamFetch',
  'idempotencyKeys',
  'keepWarm',
  'annotations',
  'locked',
];
/** Fields that the command does not read. The server migrates them, or says what has replaced them. */
const PASSED_ON = ['edition'];
const FUNCTION_FIELDS = [
  'timeoutMs',
  'memoryMb',
  ...SETTING_NAMES,
  'env',
  'packages',
  'hashes',
  'include',
  'exclude',
  'main',
  'project',
  'export',
  'form',
];

/** @param {Record<string, unknown>} fields of the folder, or of a function */
export const passedOnOf = (fields) =>
  Object.fromEntries(PASSED_ON.map((name) => [name, fields[name]]));

/** @param {Record<string, unknown>} fields of a function */
export const settingsOf = (fields) =>
  Object.fromEntries(SETTING_NAMES.map((name) => [name, fields[name]]));

/**
 * @param {FolderReader} reader
 * @param {string} [file]
 */
export function readSettings(reader, file = SETTINGS_FILE) {
  reader.objectAt(file, [], FIELDS, PASSED_ON);
  /** @param {string} field */
  const namesIn = (field) => Object.keys(reader.objectAt(file, [field]));
  /** @type {FunctionSettings} */
  const functions = new Map(
    namesIn('functions').map((name) => [
      name,
      reader.objectAt(file, ['functions', name], FUNCTION_FIELDS, PASSED_ON),
    ]),
  );
  /** @type {Environment[]} */
  const environments = namesIn('environments').map((name) => {
    const path = ['environments', name];
    const { url } = reader.objectAt(file, path, ['url', 'env']);
    if (typeof url === 'string' && url !== '')
      return { name, url, env: reader.objectAt(file, [...path, 'env']) };
    const detail = `The environment ${name} needs a "url", the address of its server.`;
    throw unreadable(detail, reader.placeOf(file, [...path, 'url']));
  });
  return { functions, env: reader.objectAt(file, ['env']), environments };
}

/**
 * The hosts that the folder's functions call.
 *
 * @param {FolderReader} reader
 * @returns {string[]}
 */
export function hostsOf(reader) {
  const { hosts = [] } = reader.object(SETTINGS_FILE);
  if (Array.isArray(hosts) && hosts.every((host) => typeof host === 'string')) return hosts;
  const detail = '"hosts" takes a list of hosts, such as ["api.pay.example"].';
  throw unreadable(detail, reader.placeOf(SETTINGS_FILE, ['hosts']));
}

/**
 * The name under which the folder is deployed, if it has one.
 *
 * @param {FolderReader} reader
 */
export function projectOf(reader) {
  const { project } = reader.object(SETTINGS_FILE);
  const name = project ?? reader.object(MANIFEST_FILE)['name'];
  if (typeof name === 'string' && name.trim() !== '') return name.trim();
  if (project === undefined) return undefined;
  const detail = '"project" must be a name, such as "shop".';
  throw unreadable(detail, reader.placeOf(SETTINGS_FILE, ['project']));
}

/**
 * The path of the stormglass.json of the folder, or of the nearest one above it.
 *
 * @param {FolderReader} reader
 */
function nearestSettings(reader) {
  for (let above = resolve(reader.folder); ; above = dirname(above)) {
    const file = relative(reader.folder, join(above, SETTINGS_FILE));
    if (reader.kindOf(file) === 'file') return file;
    if (above === dirname(above)) return undefined;
  }
}

/**
 * Whether the folder's project neither takes nor gives definitions.
 *
 * @param {FolderReader} reader
 */
export function isExclusive(reader) {
  const { exclusive = false } = reader.object(SETTINGS_FILE);
  if (exclusive === false || (exclusive === true && projectOf(reader) !== undefined))
    return exclusive;
  const detail =
    exclusive === true
      ? '"exclusive" needs a "project", such as "shop".'
      : '"exclusive" must be true or false.';
  throw unreadable(detail, reader.placeOf(SETTINGS_FILE, ['exclusive']));
}

/**
 * @param {readonly Environment[]} environments
 * @param {string} name
 */
export function environmentNamed(environments, name) {
  const found = environments.find((environment) => environment.name === name);
  if (found !== undefined) return found;
  const names = environments.map((environment) => environment.name).join(', ');
  throw wrongUsage(`${SETTINGS_FILE} has no environment ${name}${names && `, only ${names}`}.`);
}

/**
 * The environment that `--env` names, from the stormglass.json of the folder or the nearest one above it.
 *
 * @param {string} name
 * @param {string} folder
 */
export function findEnvironment(name, folder) {
  const reader = new FolderReader(folder);
  const file = nearestSettings(reader);
  if (file !== undefined) return environmentNamed(readSettings(reader, file).environments, name);
  throw wrongUsage(`--env names one of the "environments" in ${SETTINGS_FILE}, which is missing.`);
}

/**
 * The patterns with which a Python function chooses its files.
 *
 * @param {FolderReader} reader
 * @param {string} name of the function
 * @param {'include' | 'exclude'} field
 * @returns {string[]}
 */
export function patternsOf(reader, name, field) {
  const { [field]: patterns = [] } = reader.objectAt(SETTINGS_FILE, ['functions', name]);
  if (Array.isArray(patterns) && patterns.every((pattern) => typeof pattern === 'string'))
    return patterns;
  const detail = `"${field}" must be a list of paths from the source's folder, such as ["data", "*.csv"].`;
  throw unreadable(detail, reader.placeOf(SETTINGS_FILE, ['functions', name, field]));
}
