// The patterns of `include` and `exclude` in stormglass.json.
import { posix } from 'node:path';

const WILDCARDS = new Map([
  ['**/', '(?:.*/)?'],
  ['**', '.*'],
  ['*', '[^/]*'],
]);

/** @param {string} pattern */
const sourceOf = (pattern) =>
  pattern
    .replace(/\/$/u, '')
    .replaceAll(/\*\*\/?|[$()*+.?[\\\]^{|}]/gu, (sign) => WILDCARDS.get(sign) ?? `\\${sign}`);

/**
 * A test for paths of the whole folder. A pattern that matches a folder matches all in it.
 *
 * @param {string} folder from which the patterns count
 * @param {readonly string[]} patterns `*` stands for a part of a name, and `**` for any folders
 * @returns {(path: string) => boolean}
 */
export function matcherOf(folder, patterns) {
  const all = patterns.map((one) => new RegExp(`^${sourceOf(posix.normalize(one))}(?:/|$)`, 'u'));
  return (path) => all.some((one) => one.test(posix.relative(folder, path)));
}
