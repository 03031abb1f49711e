// A body so large that a thread reads it.
import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';

const JSON_TYPE = { 'content-type': 'application/json' };
const path = '/api/v1/dags/composition/invocations';

test('a value nested beyond the stack is refused, not a crash', async () => {
  await using server = await makeTestApp();
  await server.registerComposition();
  const deep = '['.repeat(2_000_000) + ']'.repeat(2_000_000);
  const answer = await server.app.inject({
    method: 'POST',
    url: path,
    headers: JSON_TYPE,
    payload: `{"arguments":{"inc":{"x":${deep}}}}`,
  });
  expect(answer.statusCode).toBe(400);
  expect(['invalid-request', 'malformed-json']).toContain(answer.json().type);
});
