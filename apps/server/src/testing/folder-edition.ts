/**
 * Gives the `cloud` of a single function's test the edition of the folder in which the test runs.
 */
import { servePython as serveWith } from '@stormglass/functions/python-testing';
import { testCloud as cloudWith } from '@stormglass/functions/testing';
import { nearestEdition } from '../../../cli/src/folder/settings.mjs';

export const testCloud = (options: Parameters<typeof cloudWith>[0] = {}) =>
  cloudWith(
    options.edition === undefined && options.after === undefined
      ? { ...options, edition: nearestEdition('.') }
      : options,
  );

export const servePython = (): void => serveWith(nearestEdition('.'));
