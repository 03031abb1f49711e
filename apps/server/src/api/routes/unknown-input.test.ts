/**
 * No operation acts on a request of which it would ignore a part that matters.
 */
import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';

test('a write that may have been meant as a dry run changes nothing', async () => {
  await using server = await makeTestApp();
  await server.registerComposition();
  const [dag, square] = ['/api/v1/dags/composition', '/api/v1/functions/square'];
  const read = async () => [
    (await server.send('GET', dag)).json(),
    (await server.send('GET', square)).json(),
  ];
  const before = await read();
  const source = { source: 'export default (x) => 0' };
  const odd = ['dryrun=true', 'dryRun=1', 'dryRun=yes', 'dryRun=', 'dryRun', 'dryRun[]=true'];
  const answers = await Promise.all([
    server.send('DELETE', `${dag}?dryRun=true`),
    server.send('DELETE', dag, { dryRun: true }),
    server.send('PUT', `${dag}?dryRun=true`, before[0]),
    server.send('PUT', `${square}?dryRun=true&dryRun=false`, source),
    ...odd.map((query) => server.send('PUT', `${square}?${query}`, source)),
  ]);
  for (const answer of answers)
    expect(answer.json()).toMatchObject({ status: 400, detail: expect.stringMatching(/dryRun/u) });
  expect(answers[3]?.json().detail).toContain('more than once');
  expect(await read()).toEqual(before);
  expect((await server.send('DELETE', `${dag}?_=1&_trace=a`, {})).statusCode).toBe(204);
});

test('the refusal of a misspelt filter names those that exist', async () => {
  await using server = await makeTestApp();
  expect((await server.send('GET', '/api/v1/keys?prefx=zz&toString=1')).json()).toMatchObject({
    type: 'invalid-request',
    detail: expect.stringMatching(/"prefx" or "toString".* contains, cursor, limit, prefix/u),
    errors: [{ field: '/prefx' }, { field: '/toString' }],
    parameters: expect.arrayContaining(['prefix']),
  });
});

test('an empty limit of the duration leaves no run out', async () => {
  await using server = await makeTestApp();
  await server.send('PUT', '/api/v1/functions/f', { source: 'export default () => 1' });
  await server.send('POST', '/api/v1/functions/f/invocations', {});
  const found = async (query: string) =>
    (await server.send('GET', `/api/v1/invocations?${query}`)).json().invocations.length;
  expect([await found('maxMs='), await found('maxMs=0')]).toEqual([1, 0]);
});

test('a source file replaces the source alone, and JSON the whole function', async () => {
  await using server = await makeTestApp();
  const url = '/api/v1/functions/f';
  const putFile = async (query = '') => {
    const headers = { 'content-type': 'text/javascript; charset=utf-8' };
    const payload = 'export default () => 2';
    return (await server.app.inject({ method: 'PUT', url: url + query, headers, payload })).json();
  };
  const [defaults, limits] = [
    { timeoutMs: 10_000, memoryMb: 64 },
    { timeoutMs: 120_000, memoryMb: 256 },
  ];
  const source = 'export default () => 1';
  expect(await putFile()).toMatchObject(defaults);
  await server.send('PUT', url, { source, ...limits });
  expect(await putFile('?dryRun=true')).toMatchObject(limits);
  await putFile();
  expect((await server.send('GET', url)).json()).toMatchObject({ version: 3, ...limits });
  expect((await server.send('PUT', url, { source })).json()).toMatchObject(defaults);
});
