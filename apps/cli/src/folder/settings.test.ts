// The command line imports no package, so these tests hold its copies to their originals.
import { editions, ineffectiveDeclarations, settingNames, settingOf } from '@stormglass/core';
import { expect, test } from 'vitest';
import { gitRulesOf } from './git-ignores.mjs';
import { REFUSED_FROM } from './ineffective.mjs';
import { EDITIONS, SETTING_NAMES } from './settings.mjs';

test('the settings of stormglass.json are those of a function', () => {
  expect(SETTING_NAMES).toEqual(settingNames.filter((name) => name !== 'respondWith'));
});

test('the command line knows each edition, and refuses a declaration from the edition of its row', () => {
  expect(EDITIONS).toEqual(editions);
  for (const [id, refusedFrom] of Object.entries(REFUSED_FROM))
    expect(ineffectiveDeclarations).toHaveProperty([id, 'refusedFrom'], refusedFrom);
});

test.each([undefined, ...editions])(
  'the rules of git that count are those of the edition %s',
  (edition) => {
    expect(gitRulesOf(edition)).toBe(settingOf({ edition }, 'gitRules'));
  },
);
