/**
 * What tests of any package need of core: the laws, and generators of clocks and of the histories of a key.
 */
export { historyArbitrary, playHistory } from './capsule-histories.ts';
