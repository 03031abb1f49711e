// Tests the versions of Python packages against ranges (PEP 440). The library's `satisfies` differs from
// pip: it finds 1.0 not to be `>1.0rc1`, and 1.0+gpu to be `==1.0+cpu`. So only its order is used.
import { compare, explain } from '@renovatebot/pep440';

const CLAUSE = /^\s*(===|[<>=!~]=|[<>])\s*(\S+)\s*$/u;

/**
 * `undefined` if one side is no version.
 *
 * @param {string} version
 * @param {string} operator
 * @param {string} bound
 * @returns {boolean | undefined}
 */
export function meets(version, operator, bound) {
  if (operator === '===') return version === bound;
  const isPrefix = bound.endsWith('.*');
  const [own, other] = [explain(version), explain(isPrefix ? bound.slice(0, -2) : bound)];
  if (own === null || other === null) return undefined;
  /** @param {readonly number[]} stem */
  const beginsWith = (stem) =>
    own.epoch === other.epoch && stem.every((number, at) => number === (own.release[at] ?? 0));
  const order = compare(own.public, other.public);
  const isEqual = isPrefix
    ? beginsWith(other.release)
    : order === 0 && (other.local ?? own.local) === own.local;
  if (operator === '==' || operator === '!=') return isEqual === (operator === '==');
  if (operator === '~=') return order >= 0 && beginsWith(other.release.slice(0, -1));
  // `<2` is not meant to take 2.0rc1, nor `>2` to take 2.0.post1.
  const isOfRelease = compare(own.base_version, other.base_version) === 0;
  if (operator === '<')
    return order < 0 && !(isOfRelease && own.is_prerelease && !other.is_prerelease);
  if (operator === '>')
    return order > 0 && !(isOfRelease && own.is_postrelease && !other.is_postrelease);
  return operator === '<=' ? order <= 0 : order >= 0;
}

/**
 * Whether the version is in the range. A clause that cannot be compared is left to pip.
 *
 * @param {string} range such as `>=2,<3`, or `*`
 * @param {string} version
 */
export const allows = (range, version) =>
  range.split(',').every((clause) => {
    const [, operator, bound = ''] = CLAUSE.exec(clause) ?? [];
    return operator === undefined || meets(version, operator, bound) !== false;
  });
