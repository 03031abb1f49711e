/** Every route and every frame with every role. The expected roles are not read from the routes. */
import { once } from 'node:events';
import { request } from 'node:http';
import { type AccessRole, hasRole, up, type Up } from '@stormglass/contract';
import { expect, test } from 'vitest';
import type { OpenApiDocument } from '../http/openapi-document.ts';
import { needsOf } from '../testkit/route-needs.ts';
import { makeTestClass } from '../testkit/test-class.ts';

const at = { lesson: { id: 'a-cache-hit' } };

test('`x-needs` is Follow exactly where a follower is admitted', async () => {
  await using room = await makeTestClass();
  const { paths } = (
    await room.send('GET', '/openapi.json', undefined, room.owner.headers)
  ).json<OpenApiDocument>();
  const wrong = Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods).flatMap(([method, operation]) => {
      const address = path.replace('{space}', 'class').replaceAll(/\{\w+\}/gu, 'x');
      const route = `${method.toUpperCase()} ${address.replace('/api/v1', '')}`;
      return (operation['x-needs'] === 'follow') === (needsOf(route) === 'follow') ? [] : route;
    }),
  );
  expect(wrong).toEqual([]);
});

test.each(['follow', 'edit', 'present', 'owner'] as const)(
  'every frame admits or refuses the role %s',
  async (role) => {
    await using room = await makeTestClass();
    const frames: readonly (readonly [Up, AccessRole])[] = [
      [{ type: 'ping' }, 'follow'],
      [{ type: 'follow' }, 'follow'],
      [{ type: 'here', status: 'aside' }, 'follow'],
      [{ type: 'watch', invocation: 'x' }, 'follow'],
      [{ type: 'watch-traffic', dags: [] }, 'follow'],
      [{ type: 'unsubscribe' }, 'follow'],
      [{ type: 'subscribe' }, 'follow'],
      [{ type: 'subscribe', space: 'class' }, 'follow'],
      [{ type: 'lead', at }, 'present'],
      [{ type: 'subscribe', space: 'main' }, 'owner'],
      [{ type: 'subscribe', space: (await room.join('edit')).space }, 'owner'],
    ];
    expect(new Set(frames.map(([{ type }]) => type)).size).toBe(up.options.length);
    const person = role === 'owner' ? room.owner : await room.join(role);
    for (const [frame, needs] of frames) {
      const stream = await person.follow();
      await stream.send(frame);
      expect(stream.all('problem')).toMatchObject(
        hasRole({ role }, needs) ? [] : [{ problem: { type: 'role-needed', needs } }],
      );
    }
  },
);

test('Present neither makes, sees nor removes other presenters', async () => {
  await using room = await makeTestClass();
  const { id, link } = await room.invite('present');
  const [eva, kim, tern] = [
    await room.signIn(link),
    await room.signIn(link),
    await room.join('follow'),
  ];
  const refusals = await Promise.all([
    eva.json('POST', '/invitations', { role: 'present' }),
    eva.json('PATCH', `/invitations/${id}`, {}),
    eva.json('DELETE', `/invitations/${id}`),
    eva.json('PATCH', `/people/${tern.person}`, { role: 'present' }),
    eva.json('PATCH', `/people/${kim.person}`, { role: 'follow' }),
    eva.json('DELETE', `/people/${kim.person}`),
    eva.json('PATCH', '/people/owner', { name: 'x' }),
  ]);
  for (const refusal of refusals)
    expect(refusal).toMatchObject({ type: 'role-needed', needs: 'owner' });
  expect(await eva.json('GET', '/invitations')).toMatchObject([{ role: 'follow' }]);
  expect(await eva.json('PATCH', `/people/${tern.person}`, { role: 'edit' })).toMatchObject({
    role: 'edit',
  });
  expect(await tern.json('PATCH', '/me', { name: 'x', role: 'owner' })).toMatchObject({
    status: 400,
  });
});

test('a change of role and a removal apply to open streams', async () => {
  await using room = await makeTestClass();
  const tern = await room.join('follow');
  const stream = await tern.follow();
  for (const [role, refusals] of [
    ['present', 0],
    ['follow', 1],
  ] as const) {
    await room.owner.send('PATCH', `/people/${tern.person}`, { role });
    await stream.send({ type: 'lead', at });
    expect(stream.all('problem')).toHaveLength(refusals);
    await stream.until('me', (me) => me.role === role);
  }
  await room.owner.send('DELETE', `/people/${tern.person}`);
  expect(await stream.closed).toBe(1008);
});

test('a request is refused if its sender is removed while its body is on the way', async () => {
  await using room = await makeTestClass();
  const kim = await room.join('present');
  const slow = request(`${room.url}/api/v1/lead`, {
    method: 'PUT',
    headers: { ...kim.headers, 'content-type': 'application/json' },
  });
  slow.flushHeaders();
  await once(room.app.server, 'request');
  await room.owner.send('DELETE', `/people/${kim.person}`);
  const [response] = await once(slow.end(JSON.stringify({ at })), 'response');
  expect(response.resume().statusCode).toBe(401);
});
