/**
 * The rules for ranges and locks. A separate entry of the package, so that the server loads `semver` on demand.
 */
export { findLockError } from './lock.ts';
export { allows, isRangeOrTag } from './package-ranges.ts';
export { wantedBy } from './wanted-packages.ts';
