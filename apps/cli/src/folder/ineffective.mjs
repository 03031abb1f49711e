// The declarations of a folder that can never take effect, and that no server sees
// (docs/reference/editions.md#ineffective-declarations).
import { refused } from '../base/command-failure.mjs';

/** By id, the edition from which a deploy is refused. A test holds these rows to those of core. */
export const REFUSED_FROM = { 'unusable-packages': 2027, 'misplaced-file': 2027 };

/**
 * @typedef {object} Ineffective
 * @property {keyof typeof REFUSED_FROM} id
 * @property {string} detail begins with the file
 * @property {number | undefined} edition of the function that it concerns, or else of the folder
 */

/** @param {Pick<Ineffective, 'id' | 'edition'>} found */
export const isRefused = ({ id, edition = 0 }) => edition >= REFUSED_FROM[id];

/**
 * Throws if an edition allows one of them no more.
 *
 * @param {readonly Ineffective[]} found
 */
export function refuseIneffective(found) {
  // Functions that share a file have the same finding.
  const lines = [...new Set(found.filter(isRefused).map(({ id, detail }) => `${detail} [${id}]`))];
  if (lines.length === 0) return;
  const subject = lines.length === 1 ? 'A declaration' : `${lines.length} declarations`;
  const detail = [`${subject} can never take effect, so nothing has changed.`, ...lines].join('\n');
  throw refused({ type: 'ineffective-declaration', detail });
}
