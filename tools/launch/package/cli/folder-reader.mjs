// Reads files of a folder, and remembers what it looked at: only a change there can change a deployment.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { unreadable } from './command-failure.mjs';
import { isIgnored } from './folder-layout.mjs';
import { decodeText, parseJsonObject } from './user-text.mjs';

/**
 * A folder's state is its names, so that an editor's swap file changes nothing.
 *
 * @param {string} path
 * @returns {{ kind: 'file' | 'folder' | 'none', state: string, names?: string[] }}
 */
function look(path) {
  try {
    const stats = statSync(path);
    if (stats.isDirectory()) {
      const names = readdirSync(path).filter((name) => !isIgnored(name));
      return { kind: 'folder', state: `/${names.toSorted().join('/')}`, names: names.toSorted() };
    }
    const state = [stats.ino, stats.size, stats.mtimeMs, stats.ctimeMs].join(' ');
    return { kind: stats.isFile() ? 'file' : 'none', state };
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

  /** @param {string} path */
  text(path) {
    this.#look(path);
    const text = this.#texts.get(path) ?? decodeText(readFileSync(join(this.folder, path)), path);
    this.#texts.set(path, text);
    return text;
  }

  /**
   * An empty object if the file is missing.
   *
   * @param {string} path
   */
  object(path) {
    return this.kindOf(path) === 'file' ? parseJsonObject(this.text(path), path) : {};
  }

  /** The state of all that was looked at, as it was then. */
  get stateThen() {
    return Array.from(this.#seen.values(), ({ state }) => state).join('\n');
  }

  stateNow() {
    return Array.from(this.#seen.keys(), (path) => look(join(this.folder, path)).state).join('\n');
  }
}
