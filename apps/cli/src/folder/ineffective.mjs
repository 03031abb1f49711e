// The declarations of a folder that can never take effect, and that no server sees
// (docs/guides/deploying.md#ineffective-declarations).
import { refused } from '../base/command-failure.mjs';

/**
 * @typedef {object} Ineffective
 * @property {'unusable-packages' | 'misplaced-file'} id
 * @property {string} detail begins with the file
 */

/**
 * Throws if there are any.
 *
 * @param {readonly Ineffective[]} found
 */
export function refuseIneffective(found) {
  // Functions that share a file have the same finding.
  const lines = [...new Set(found.map(({ id, detail }) => `${detail} [${id}]`))];
  if (lines.length === 0) return;
  const subject = lines.length === 1 ? 'A declaration' : `${lines.length} declarations`;
  const detail = [`${subject} can never take effect, so nothing has changed.`, ...lines].join('\n');
  throw refused({ type: 'ineffective-declaration', detail });
}
