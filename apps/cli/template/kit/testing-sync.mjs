// `stormglass/testing` without a top-level await, so that CommonJS tests can `require()` it.
import { createRequire } from 'node:module';
import { locateKit } from '../../src/kit/locate-kit.mjs';

const require = createRequire(import.meta.url);

export const { lattice, servePython, testCloud, testFolder } = require(locateKit());
