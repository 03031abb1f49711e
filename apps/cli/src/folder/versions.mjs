// Compares the versions of Python packages, and tests them against ranges (PEP 440).

const VERSION = new RegExp(
  [
    String.raw`^v?(?:(\d+)!)?(\d+(?:\.\d+)*)`,
    String.raw`(?:[-_.]?(a|b|c|rc|alpha|beta|pre|preview)[-_.]?(\d*))?`,
    String.raw`(?:-(\d+)|[-_.]?(?:post|rev|r)[-_.]?(\d*))?`,
    String.raw`(?:[-_.]?dev[-_.]?(\d*))?(?:\+([\w.-]+))?$`,
  ].join(''),
  'iu',
);
/** Alpha, beta, candidate, and the release itself. */
const PHASES = [/^a/iu, /^b/iu, /./u, /^$/u];
const CLAUSE = /^\s*(===|[<>=!~]=|[<>])\s*(\S+)\s*$/u;

/**
 * @typedef {object} Version
 * @property {number[]} release
 * @property {number[]} phase
 * @property {boolean} isPre
 * @property {boolean} isPost
 * @property {string | undefined} local
 */

/**
 * `release` begins with the epoch, and `phase` orders the versions of one release.
 *
 * @param {string} text
 * @returns {Version | undefined}
 */
function parseVersion(text) {
  const [whole, epoch = '0', release = '', kind, pre, bare, post = bare, dev, local] =
    VERSION.exec(text) ?? [];
  if (whole === undefined) return undefined;
  const ofKind = PHASES.findIndex((phase) => phase.test(kind ?? ''));
  const isOnlyDev = kind === undefined && post === undefined && dev !== undefined;
  return {
    release: [epoch, ...release.split('.')].map(Number),
    phase: [
      isOnlyDev ? -1 : ofKind,
      Number(pre ?? 0),
      Number(post ?? -1),
      Number(dev ?? Number.MAX_SAFE_INTEGER),
    ],
    isPre: (kind ?? dev) !== undefined,
    isPost: post !== undefined,
    local,
  };
}

/**
 * Negative if `left` comes first. A missing number counts as 0.
 *
 * @param {readonly number[]} left
 * @param {readonly number[]} right
 */
const orderOf = (left, right) =>
  Array.from(
    { length: Math.max(left.length, right.length) },
    (_, at) => (left[at] ?? 0) - (right[at] ?? 0),
  ).find((difference) => difference !== 0) ?? 0;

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
  const [own, other] = [parseVersion(version), parseVersion(isPrefix ? bound.slice(0, -2) : bound)];
  if (own === undefined || other === undefined) return undefined;
  /** @param {readonly number[]} stem */
  const beginsWith = (stem) => orderOf(own.release.slice(0, stem.length), stem) === 0;
  const ofRelease = orderOf(own.release, other.release);
  const order = ofRelease || orderOf(own.phase, other.phase);
  const isEqual = isPrefix
    ? beginsWith(other.release)
    : order === 0 && (other.local ?? own.local) === own.local;
  if (operator === '==' || operator === '!=') return isEqual === (operator === '==');
  if (operator === '~=') return order >= 0 && beginsWith(other.release.slice(0, -1));
  // `<2` is not meant to take 2.0rc1, nor `>2` to take 2.0.post1.
  if (operator === '<') return order < 0 && !(ofRelease === 0 && own.isPre && !other.isPre);
  if (operator === '>') return order > 0 && !(ofRelease === 0 && own.isPost && !other.isPost);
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
