/**
 * The values of `packages`: versions, ranges and tags. Anything else would make npm read a path or a URL.
 */
import satisfies from 'semver/functions/satisfies.js';
import validRange from 'semver/ranges/valid.js';

const RANGE_LENGTH_MAX = 256;
const TAG = /^[a-z][\w.-]*$/iu;
/** npm takes such a name for a file. */
const ARCHIVE = /\.(?:tgz|tar|tar\.gz)$/iu;

export const isTag = (range: string): boolean => validRange(range) === null;

export const isRangeOrTag = (text: string): boolean =>
  text.length <= RANGE_LENGTH_MAX && !ARCHIVE.test(text.trim()) && (!isTag(text) || TAG.test(text));

/** No range allows every version. A tag allows none, since only the registry knows what it means. */
export const allows = (range: string | undefined, version: string): boolean =>
  range === undefined || satisfies(version, range);
