// Reads TOML, for pyproject.toml and its lock files.
import { parse, TomlError } from 'smol-toml';
import { unreadable } from './command-failure.mjs';
import { isObject } from './user-text.mjs';

/** @typedef {Record<string, unknown>} Table */

/**
 * @param {string} text
 * @param {string} file for messages
 * @returns {Table}
 */
export function parseToml(text, file) {
  try {
    return parse(text, { integersAsBigInt: 'asNeeded' });
  } catch (error) {
    if (!(error instanceof TomlError)) throw error;
    const { message, line, column } = error;
    // The further lines quote the file.
    throw unreadable(`${message.split('\n', 1)[0]}.`, { file, line, column });
  }
}

/**
 * The value at a path of keys.
 *
 * @param {unknown} value
 * @param {readonly string[]} path
 * @returns {unknown}
 */
const valueAt = (value, path) =>
  path.reduce((/** @type {unknown} */ one, name) => (isObject(one) ? one[name] : undefined), value);

/** @type {(value: unknown, ...path: string[]) => Table} An empty one if there is none. */
export const tableAt = (value, ...path) => [valueAt(value, path)].find(isObject) ?? {};

/** @type {(value: unknown, ...path: string[]) => Table[]} One table counts as a list of it. */
export const tablesAt = (value, ...path) => [valueAt(value, path)].flat().filter(isObject);

/** @type {(value: unknown, ...path: string[]) => string[]} One text counts as a list of it. */
export const textsAt = (value, ...path) =>
  [valueAt(value, path)].flat().filter((one) => typeof one === 'string');
