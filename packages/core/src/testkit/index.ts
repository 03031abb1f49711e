/**
 * Generators of a key's histories, for the tests of other packages.
 */
export { historyArbitrary, playHistory } from './capsule-histories.ts';
