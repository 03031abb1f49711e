// A walk over all routes, of which those of lessons start a thread.
import { type AccessRole, accessRoles, hasRole } from '@stormglass/contract';
import { expect, test } from 'vitest';
import type { Method } from '../http/endpoint-description.ts';
import type { OpenApiDocument } from '../http/openapi-document.ts';
import { needsOf } from '../testkit/route-needs.ts';
import { makeTestClass } from '../testkit/test-class.ts';

/** Calls every route, and returns those that answer against {@link needsOf}. */
async function walk(room: Awaited<ReturnType<typeof makeTestClass>>, role: AccessRole | undefined) {
  const other = await room.join('edit');
  const uninvited = role === undefined ? room.anonymous : room.owner;
  const { headers } = role === undefined || role === 'owner' ? uninvited : await room.join(role);
  const { paths } = (
    await room.send('GET', '/openapi.json', undefined, room.owner.headers)
  ).json<OpenApiDocument>();
  const routes = Object.entries({ ...paths, '/docs': { get: {} }, '/openapi.json': { get: {} } })
    .flatMap(([path, methods]) =>
      Object.keys(methods).map((method) => `${method.toUpperCase()} ${path}`),
    )
    .flatMap((route) =>
      ['class', 'main', other.space].map((space) =>
        route.replace('{space}', space).replaceAll(/\{\w+\}/gu, 'x'),
      ),
    );
  const signOut = 'DELETE /api/v1/me';
  const wrong: string[] = [];
  for (const route of new Set([...routes.filter((candidate) => candidate !== signOut), signOut])) {
    const [method, path] = route.split(' ') as [Method, string];
    const body = path.endsWith('/copies') ? { from: { space: 'class', dag: 'x' } } : undefined;
    const { statusCode } = await room.send(method, path, body, headers);
    const needs = needsOf(route.replace('/api/v1', ''));
    const isAllowed = needs === 'nothing' || (role !== undefined && hasRole({ role }, needs));
    const refusal = role === undefined ? 401 : 403;
    if (isAllowed ? [401, 403].includes(statusCode) : statusCode !== refusal)
      wrong.push(`${route}: ${statusCode}`);
  }
  expect(new Set(routes).size).toBeGreaterThan(150);
  return wrong;
}

test('every route admits or refuses every role', async () => {
  await using room = await makeTestClass();
  for (const role of [undefined, ...accessRoles])
    expect({ role, wrong: await walk(room, role) }).toEqual({ role, wrong: [] });
});
