/**
 * Runs users' functions in the process of their tests. `stormglass/testing` is built over this.
 */
export { decode } from '../bridge/decode.ts';
export { encode } from '../bridge/encode.ts';
export { lattice } from '../bridge/lattice.ts';
export { type Entry, loadFunction, planInTest } from './folder-function.ts';
export { type GivenSecrets, type Secret, secretsOf, writeOf } from './given.ts';
export { unguarded } from './guard-cryptography.ts';
export type { Callee } from './memory-call.ts';
export { testCloud } from './test-cloud.ts';
export { createTestHost } from './test-host.ts';
