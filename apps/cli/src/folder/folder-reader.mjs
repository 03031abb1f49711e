// Reads files of a folder, and remembers what it looked at: only a change there can change a deployment.
import { createHash } from 'node:crypto';
import {
  accessSync,
  closeSync,
  constants,
  lstatSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  realpathSync,
  statSync,
} from 'node:fs';
import { isAbsolute, join, posix, relative, resolve, sep } from 'node:path';
import { unreadable } from '../base/command-failure.mjs';
import { parseToml } from '../base/toml.mjs';
import { isIgnored, mayHaveComments } from './folder-layout.mjs';
import {
  decodeText,
  DEPTH_MAX,
  isObject,
  parseJsonObject,
  placeOfField,
  tooDeep,
} from '../base/user-text.mjs';

/** The server allows a definition two levels more than a value. */
const DEPTH_SPARE = 2;

/**
 * @param {unknown} value
 * @param {number} levels
 * @returns {boolean}
 */
const isDeeperThan = (value, levels) =>
  typeof value === 'object' &&
  value !== null &&
  (levels === 0 || Object.values(value).some((inner) => isDeeperThan(inner, levels - 1)));

/** @typedef {{ sha256: string, bytes: number }} Blob */

/** @type {Map<string, { state: string, blob: Blob }>} By full path, so that a watched model is read once. */
const hashed = new Map();

/** @param {string} path */
function blobAt(path) {
  const [hash, piece, file] = [
    createHash('sha256'),
    Buffer.allocUnsafe(2 ** 20),
    openSync(path, 'r'),
  ];
  try {
    let bytes = 0;
    for (let length = readSync(file, piece); length > 0; length = readSync(file, piece)) {
      hash.update(piece.subarray(0, length));
      bytes += length;
    }
    return { sha256: hash.digest('hex'), bytes };
  } finally {
    closeSync(file);
  }
}

/**
 * A folder's state is its names, so that an editor's swap file changes nothing.
 *
 * @param {string} path
 * @returns {{ kind: 'file' | 'folder' | 'none', state: string, size?: number, names?: string[],
 *   ignored?: string[] }}
 */
function look(path) {
  try {
    const stats = statSync(path);
    if (stats.isDirectory()) {
      const all = readdirSync(path).toSorted();
      const names = all.filter((name) => !isIgnored(name));
      return {
        kind: 'folder',
        state: `/${names.join('/')}`,
        names,
        ignored: all.filter(isIgnored),
      };
    }
    const state = [stats.ino, stats.size, stats.mtimeMs, stats.ctimeMs].join(' ');
    return { kind: stats.isFile() ? 'file' : 'none', state, size: stats.size };
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? error.code : undefined;
    return { kind: 'none', state: String(code) };
  }
}

export class FolderReader {
  /** @type {Map<string, ReturnType<typeof look>>} */
  #seen = new Map();
  /** @type {Map<string, string>} */
  #texts = new Map();
  /** @type {Map<string, Record<string, unknown>>} */
  #objects = new Map();

  /** @param {string} folder */
  constructor(folder) {
    this.folder = folder;
  }

  /** @param {string} path */
  #look(path) {
    const seen = this.#seen.get(path) ?? look(join(this.folder, path));
    this.#seen.set(path, seen);
    // Taking it for absent would deploy a part of the folder.
    if (seen.state === 'EACCES') throw unreadable('You may not read this.', { file: path });
    return seen;
  }

  /** @param {string} path */
  kindOf(path) {
    return this.#look(path).kind;
  }

  /**
   * The paths in a folder, sorted; none if it is missing.
   *
   * @param {string} path
   */
  list(path) {
    return (this.#look(path).names ?? []).map((name) => `${path}/${name}`);
  }

  /**
   * The paths that `list` leaves out.
   *
   * @param {string} path
   */
  ignoredIn(path) {
    return (this.#look(path).ignored ?? []).map((name) => posix.join(path, name));
  }

  /**
   * Whether the path is a link to a folder on the way to it.
   *
   * @param {string} path
   */
  leadsBack(path) {
    if (this.kindOf(path) !== 'folder') return false;
    const real = realpathSync(join(this.folder, path));
    const steps = path.split('/');
    return steps.some(
      (_step, at) => realpathSync(join(this.folder, ...steps.slice(0, at))) === real,
    );
  }

  /**
   * Whether the path itself is a link to something outside the folder.
   *
   * @param {string} path
   */
  leadsOut(path) {
    const full = join(this.folder, path);
    if (!lstatSync(full).isSymbolicLink()) return false;
    const way = relative(realpathSync(this.folder), realpathSync(full));
    return isAbsolute(way) || way.split(sep)[0] === '..';
  }

  /** @param {string} path */
  isReadable(path) {
    try {
      accessSync(join(this.folder, path), constants.R_OK);
      return true;
    } catch {
      return false;
    }
  }

  /** @param {string} path */
  sizeOf(path) {
    return this.#look(path).size ?? 0;
  }

  /** @param {string} path */
  bytes(path) {
    this.#look(path);
    return readFileSync(join(this.folder, path));
  }

  /**
   * @param {string} path
   * @returns {Blob}
   */
  blob(path) {
    const [{ state }, full] = [this.#look(path), resolve(this.folder, path)];
    const known = hashed.get(full);
    const blob = known?.state === state ? known.blob : blobAt(full);
    hashed.set(full, { state, blob });
    return blob;
  }

  /**
   * The paths at any depth below a folder, without those of virtual environments.
   *
   * @param {string} folder
   * @returns {string[]}
   */
  filesBelow(folder) {
    const paths = this.list(folder);
    if (paths.includes(`${folder}/pyvenv.cfg`)) return [];
    return paths.flatMap((path) =>
      this.kindOf(path) === 'folder' && !this.leadsBack(path) ? this.filesBelow(path) : path,
    );
  }

  /** @param {string} path */
  text(path) {
    const text = this.#texts.get(path) ?? decodeText(this.bytes(path), path);
    this.#texts.set(path, text);
    return text;
  }

  /**
   * An empty object if the file is missing.
   *
   * @param {string} path
   */
  object(path) {
    if (this.kindOf(path) !== 'file') return {};
    const object =
      this.#objects.get(path) ??
      parseJsonObject(this.text(path), path, { hasComments: mayHaveComments(path) });
    if (!this.#objects.has(path) && isDeeperThan(object, DEPTH_MAX + DEPTH_SPARE))
      throw tooDeep(path);
    this.#objects.set(path, object);
    return object;
  }

  /** @param {string} path */
  toml(path) {
    const table = this.#objects.get(path) ?? parseToml(this.text(path), path);
    this.#objects.set(path, table);
    return table;
  }

  /**
   * The place of a field in a JSON file.
   *
   * @param {string} file
   * @param {readonly string[]} path
   */
  placeOf(file, path) {
    return { file, ...placeOfField(this.text(file), path) };
  }

  /**
   * The object at a path in a JSON file; an empty one if the file or the field is missing.
   *
   * @param {string} file
   * @param {readonly string[]} path
   * @param {readonly string[]} [fields] refuses any other
   * @returns {Record<string, unknown>}
   * @param {readonly string[]} [unlisted] further fields that it may have, which no message suggests
   */
  objectAt(file, path, fields, unlisted = []) {
    const name = path.at(-1);
    const { [name ?? '']: value = {} } =
      name === undefined ? { '': this.object(file) } : this.objectAt(file, path.slice(0, -1));
    if (!isObject(value))
      throw unreadable(`"${name}" must be an object: { … }.`, this.placeOf(file, path));
    const unknown = Object.keys(value).find(
      (field) => fields?.includes(field) === false && !unlisted.includes(field),
    );
    if (unknown === undefined) return value;
    const detail = `There is no field "${unknown}" here, only ${fields?.join(', ')}.`;
    throw unreadable(detail, this.placeOf(file, [...path, unknown]));
  }

  /** The state of all that was looked at, as it was then. */
  get stateThen() {
    return Array.from(this.#seen.values(), ({ state }) => state).join('\n');
  }

  stateNow() {
    return Array.from(this.#seen.keys(), (path) => look(join(this.folder, path)).state).join('\n');
  }
}
