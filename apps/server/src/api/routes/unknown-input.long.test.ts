// A walk over all routes, of which those of lessons start a thread.
import { expect, test } from 'vitest';
import type { Method } from '../../http/endpoint-description.ts';
import type { OpenApiDocument } from '../../http/openapi-document.ts';
import { makeTestApp } from '../../testkit/test-app.ts';

const FILTERED =
  /^GET .*\/(?:invocations|latest|groups|keys|usage|cache|v1\/bundle|team\/bundle)$/u;
const READ = /^GET |\/(?:key-lookups|key-summaries|query|count)$/u;

test('writes and lists with filters refuse an unknown parameter, in every space, as OpenAPI says', async () => {
  await using server = await makeTestApp();
  await server.send('PUT', '/api/v1/spaces/team', {});
  const { paths } = (await server.send('GET', '/openapi.json')).json<OpenApiDocument>();
  const wrong = [];
  for (const [template, operations] of Object.entries(paths)) {
    const path = template.replace('{space}', 'team').replaceAll(/\{\w+\}/gu, 'x');
    for (const [name, operation] of Object.entries(operations)) {
      const method = name.toUpperCase() as Method;
      const route = `${method} ${path}`;
      const answer = await server.send(method, `${path}?_=1&misspelt=1`);
      const expected = FILTERED.test(route) || !READ.test(route) ? 'refused' : 'ignored';
      const isRefused = answer.statusCode === 400 && answer.body.includes('misspelt');
      const seen = [isRefused ? 'refused' : 'ignored', operation['x-unknown-parameters']];
      if (seen.some((one) => one !== expected)) wrong.push([route, seen]);
    }
  }
  expect(wrong).toEqual([]);
});
