// The command line imports no package, so these tests hold its copies to their originals.
import { settingNames } from '@stormglass/core';
import { expect, test } from 'vitest';
import { SETTING_NAMES } from './settings.mjs';

test('the settings of stormglass.json are those of a function', () => {
  expect(SETTING_NAMES).toEqual(settingNames.filter((name) => name !== 'respondWith'));
});
