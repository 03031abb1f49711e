import { expect, test } from 'vitest';
import { Server } from '../base/server.mjs';
import { FolderReader } from '../folder/folder-reader.mjs';
import { folderWith } from '../testkit/folders.ts';
import { checkEnvironment } from './environments.mjs';

const url = 'http://127.0.0.1:4700';

function check(settings: object, options: { space?: string; 'take-over'?: true } = {}) {
  const environments = {
    staging: { url },
    production: { url: 'localhost:4700/', env: { MAIL: 'send' } },
    elsewhere: { url: 'localhost:4800', env: { MAIL: 'drop' } },
  };
  const text = JSON.stringify({ project: 'shop', environments, ...settings });
  const reader = new FolderReader(folderWith({ 'stormglass.json': text }));
  const server = new Server({ url, ...options }, {});
  return checkEnvironment({ server, options: { env: 'staging', ...options } }, reader);
}

test('environments with other variables share no space, unless the deploy takes it over', () => {
  expect(() => check({})).toThrow('nothing was deployed');
  expect(check({}, { 'take-over': true })).toEqual([
    expect.stringContaining('also the server of production, with other variables'),
  ]);
  expect(check({}, { space: 'class' })).toEqual([]);
  expect(check({ env: { MAIL: 'send' } })).toEqual([]);
});
