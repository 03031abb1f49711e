import { expect, test } from 'vitest';
import { FolderReader } from '../folder/folder-reader.mjs';
import { hostsOf } from '../folder/settings.mjs';
import { folderWith } from '../testkit/folders.ts';
import { remarksOnHosts } from './hosts.mjs';

const declared = (hosts: unknown) =>
  hostsOf(new FolderReader(folderWith({ 'stormglass.json': JSON.stringify({ hosts }) })));

test('a deploy names each declared host that the server does not allow', async () => {
  const server = { send: async () => '{"hosts":["pay.example","*.mail.example"]}' };
  const hosts = declared(['Pay.example', 'eu.mail.example', '127.0.0.1:4700']);
  expect(await remarksOnHosts({ server }, hosts)).toEqual([
    expect.stringContaining('stormglass host add 127.0.0.1:4700'),
  ]);
  expect(() => declared('pay.example')).toThrow('takes a list');
});
