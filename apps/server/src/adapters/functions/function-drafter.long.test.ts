/**
 * `packages`, `files` and `env` over HTTP. packages.long.test.ts installs, and bundle.test.ts builds.
 */
import { SPACE_LIMITS } from '@stormglass/core';
import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { makeTestClass } from '../../testkit/test-class.ts';

const PATH = '/api/v1/functions/f';
const source = 'exports.handler = async () => process.env.TABLE';

test('bad fields are refused, and nothing is saved', async () => {
  await using server = await makeTestApp();
  const ranges = [
    'file:../x',
    '../x',
    'x.tgz',
    'user/repo',
    'github:a/b',
    'https://a.example/x',
    'npm:other@1',
  ];
  for (const fields of [
    ...ranges.map((zod) => ({ packages: { zod } })),
    ...['/etc/a.js', 'a\\b.js', '', 'lib/'].map((file) => ({ files: { [file]: '' } })),
    { files: { 'a.js': '', './a.js': '' } },
    { source: `require('./a'); ${source}`, files: { 'a.js': ' '.repeat(512 * 1024) } },
    { env: { PAY: { $secret: 'no name' } } },
    { env: { PORT: 1 } },
  ]) {
    const answer = await server.send('PUT', PATH, { source, ...fields });
    expect(answer.json().type, answer.body).toBe('invalid-request');
  }
  const offline = await server.send('PUT', PATH, { source: `require('zod'); ${source}` });
  expect(offline.json()).toMatchObject({
    type: 'package-not-found',
    package: 'zod',
    function: 'f',
  });
  expect((await server.send('GET', PATH)).statusCode).toBe(404);
});

test('env belongs to the version, and stays when the file itself is sent', async () => {
  await using server = await makeTestApp();
  const { send, app } = server;
  for (const TABLE of ['carts', 'orders'])
    await send('PUT', PATH, {
      source,
      env: { TABLE },
      packages: { unused: '^1' },
      files: { 'a.js': '' },
    });
  const headers = { 'content-type': 'text/javascript' };
  await app.inject({ method: 'PUT', url: PATH, headers, payload: source });
  expect((await send('GET', `${PATH}/versions`)).json().versions).toMatchObject([
    { version: 3, firstVersion: 2 },
    { version: 1 },
  ]);
  const old = (await send('GET', `${PATH}/versions/1`)).json();
  expect([old.env, old.packages, old.files]).toEqual([{ TABLE: 'carts' }, undefined, undefined]);
  await send('PUT', PATH, old);
  expect((await send('POST', `${PATH}/invocations`, {})).json().result).toBe('carts');
  expect((await send('GET', `${PATH}/artifact`)).json().type).toBe('not-found');
});

test("artifacts count towards a space's bytes, and go along in a copy", async () => {
  await using room = await makeTestClass();
  const { send, json } = room.owner;
  const built = {
    source: 'import text from "./text"; export default (cloud) => cloud.put("own", text)',
    files: { 'text.json': JSON.stringify('x'.repeat(50_000)) },
  };
  expect(await json('PUT', '/functions/f', built)).toHaveProperty('artifactBytes');
  await send('PUT', '/dags/d', { nodes: [{ id: 'n', function: 'f' }] });
  const copy = () => json('POST', '/spaces/class/copies', { from: { space: 'main', dag: 'd' } });
  const write = (key: string, length: number) =>
    json('PUT', `/spaces/class/keys/${key}`, { value: 'x'.repeat(length) });
  const full = { type: 'space-full', limit: 'bytes' };
  expect(await copy()).toMatchObject({ functions: ['f'] });
  expect(await json('GET', '/spaces/class/functions/f')).toHaveProperty('files');
  expect(await json('GET', '/spaces/class/functions/f/artifact')).toEqual(
    await json('GET', '/functions/f/artifact'),
  );
  await write('large', SPACE_LIMITS.bytes - 80_000);
  expect(await write('more', 50_000)).toMatchObject(full);
  expect(await json('POST', '/spaces/class/functions/f/invocations', {})).toMatchObject(full);
  expect(await json('PUT', '/spaces/class/functions/g', built)).toMatchObject(full);
  expect(await copy()).toMatchObject(full);
  await send('PUT', '/spaces/class/functions/f', { source: 'export default () => 1' });
  expect(await write('more', 50_000)).not.toHaveProperty('type');
});
