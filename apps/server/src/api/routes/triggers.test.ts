import { triggerDetail } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { call, postJson } from '../../testkit/test-endpoints.ts';

const http = { method: 'POST', path: '/orders/{id}', auth: 'none' };
const PATH = '/api/v1/triggers/t';

test('a trigger is created, replaced under its tag, and deleted', async () => {
  await using server = await makeTestApp();
  const { send } = server;
  await server.registerComposition();
  const created = await send('PUT', PATH, {
    dag: 'composition',
    http,
    arguments: { inc: { x: '1' } },
  });
  expect(created.statusCode).toBe(201);
  const first = triggerDetail.parse(created.json());
  expect(first).toMatchObject({ name: 't', enabled: true, arguments: { inc: { x: '1' } } });
  const ifMatch = { 'if-match': first.etag };
  expect((await send('GET', PATH, undefined, { 'if-none-match': first.etag })).statusCode).toBe(
    304,
  );
  expect((await send('PUT', PATH, first, { 'if-none-match': '*' })).statusCode).toBe(412);
  expect((await send('PUT', PATH, { ...first, enabled: false }, ifMatch)).statusCode).toBe(200);
  expect((await send('DELETE', PATH, undefined, ifMatch)).json()).toMatchObject({
    type: 'version-conflict',
    current: { enabled: false },
  });
  expect((await send('DELETE', PATH)).statusCode).toBe(204);
  expect((await send('GET', PATH)).json()).toMatchObject({ type: 'trigger-not-found' });
});

test('a trigger that does not fit is refused, and changes nothing', async () => {
  await using server = await makeTestApp();
  await server.registerComposition();
  const good = { function: 'square', http };
  await server.send('PUT', '/api/v1/triggers/first', good);
  const at = (change: object) => ({ ...good, http: { ...http, path: '/free', ...change } });
  const ofDag = (args: object) => ({ http: at({}).http, dag: 'composition', arguments: args });
  const paths = [
    'free',
    '/a//b',
    '/a/../b',
    '/a?b',
    '/{a}{b}',
    '/:id',
    '/{a}/{a}',
    '/{a+}/b',
    '/%E0',
  ];
  const refused: Readonly<Record<string, readonly object[]>> = {
    'route-taken': [at({ path: '/orders/{other}/' })],
    'unknown-function': [{ ...at({}), function: 'none' }],
    'unknown-dag': [{ ...ofDag({}), dag: 'none' }],
    'unknown-parameter': [{ ...at({}), arguments: { y: 1 } }],
    'unknown-node': [ofDag({ none: { x: 1 } })],
    'parameter-bound-twice': [ofDag({ sq: { x: 1 } })],
    'invalid-request': [
      { function: 'square' },
      { http },
      { ...at({}), dag: 'composition' },
      { ...at({}), schedule: { everyMs: 60_000 } },
      { ...at({}), arguments: { x: { $ref: 1 } } },
      ofDag({ inc: 1 }),
      at({ cors: { origins: ['shop.example'] } }),
      at({ idempotencyKey: 'request.id' }),
      ...[...paths, '/s/a', '/%73/a', '/resume/{a}', '/2015-03-31/'].map((path) => at({ path })),
    ],
  };
  for (const [type, bodies] of Object.entries(refused)) {
    for (const body of bodies)
      expect((await server.send('PUT', PATH, body)).json(), JSON.stringify(body)).toMatchObject({
        type,
      });
  }
  expect((await server.send('GET', '/api/v1/triggers')).json()).toMatchObject({
    triggers: [{ name: 'first' }],
  });
});

test('a trigger follows its target through a rename, and keeps it from being deleted', async () => {
  await using server = await makeTestApp();
  const { send } = server;
  await server.registerComposition();
  await send('PUT', '/api/v1/functions/f', { source: 'export default (x) => x' });
  const before = await send('PUT', PATH, { function: 'f', http, arguments: { x: 'fixed' } });
  await send('PATCH', '/api/v1/functions/f', { name: 'g' });
  await send('PUT', '/api/v1/functions/f', { source: 'export default () => "another"' });
  const after = triggerDetail.parse((await send('GET', PATH)).json());
  expect(after.function).toBe('g');
  expect(`"${after.etag}"`).not.toBe(before.headers.etag);
  expect((await call(after.url ?? '', postJson({}))).text).toBe('fixed');
  expect((await send('DELETE', '/api/v1/functions/g')).json()).toMatchObject({
    type: 'function-in-use',
  });
  expect((await send('DELETE', '/api/v1/functions/f')).statusCode).toBe(204);

  const [put, deleted] = await Promise.all([
    send('PUT', PATH, { dag: 'composition', http }),
    send('DELETE', '/api/v1/dags/composition'),
  ]);
  expect([
    [200, 409],
    [400, 204],
  ]).toContainEqual([put.statusCode, deleted.statusCode]);
});
