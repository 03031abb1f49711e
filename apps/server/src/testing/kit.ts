/**
 * `stormglass/testing`. Users import its build through the loaders in apps/cli/template/kit, beside its types.
 */
// Users may have Node 20, which lacks these.
/* oxlint-disable import/no-unassigned-import -- polyfills */
import 'core-js/es/array/from-async.js';
import 'core-js/es/iterator/index.js';
import 'core-js/es/map/group-by.js';
import 'core-js/es/object/group-by.js';
import 'core-js/es/promise/with-resolvers.js';
import 'core-js/es/set/index.js';

export { servePython } from '@stormglass/functions/python-testing';
export { lattice, testCloud } from '@stormglass/functions/testing';
export { testFolder } from './test-folder.ts';
