// Bodies and folders that were written for 1.4.0, with the fields that 2.0 has removed.
import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';

const source = 'export default () => 1';
const http = { method: 'POST', path: '/a' };
const BODIES = {
  'functions/a': { source },
  'dags/a': { nodes: [{ id: 'a', function: 'a' }] },
  'triggers/a': { function: 'a', http },
  'indexes/a': { prefix: 'a', fields: ['at'] },
};

test('the edition 2027 is read, and any other is refused with its remedy', async () => {
  await using server = await makeTestApp();
  const put = async (path: string, body: object) =>
    (await server.send('PUT', `/api/v1/${path}`, body)).json();
  for (const [path, body] of Object.entries(BODIES)) {
    const saved = await put(path, { ...body, edition: 2027 });
    expect([saved.name, saved.edition]).toEqual(['a', undefined]);
    for (const edition of [null, 2031])
      expect((await put(path, { ...body, edition })).detail).toContain('CHANGELOG.md');
  }
  expect((await server.send('GET', '/api/v1/triggers/a')).json().http.rollbackOn4xx).toBe(true);
  const decoding = { ...BODIES['triggers/a'], decodeCharset: false };
  expect((await put('triggers/a', decoding)).detail).toContain('request.bytes');
});
