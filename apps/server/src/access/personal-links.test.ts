/** Coming back as the same person, without the cookie. */
import { expect, test } from 'vitest';
import { makeTestClass } from '../testkit/test-class.ts';

type Room = Awaited<ReturnType<typeof makeTestClass>>;

const linkOf = async ({ json }: Room['owner']) => String((await json('PUT', '/me/link'))['link']);
const tryLink = ({ anonymous }: Room, secret: string) =>
  anonymous.json('POST', '/sign-in/preview', { secret });

test('a personal link moves the sign-in to another browser, with its space', async () => {
  await using room = await makeTestClass();
  const tern = await room.signIn((await room.invite('edit', { peopleMax: 1 })).link, 'Tern');
  const link = await linkOf(tern);
  await using restarted = await makeTestClass(room.cluster);
  const again = await restarted.signIn(link);
  const { person, name, space, until } = tern;
  expect(again).toMatchObject({ person, name, space, until });
  expect(await linkOf(again)).toBe(link);
  expect(await restarted.visitor(tern.headers).json('GET', '/me')).toMatchObject({ status: 401 });
});

test('after the end of the sign-in, the link needs a new code', async () => {
  await using room = await makeTestClass();
  const first = await room.invite('edit');
  const tern = await room.signIn(first.link);
  const personalLink = await linkOf(tern);
  await room.owner.send('PATCH', `/invitations/${first.id}`, { until: new Date(0).toISOString() });
  const signIn = (body: object) => room.anonymous.json('POST', '/sign-in', body);
  expect(await signIn({ secret: personalLink })).toMatchObject({ status: 410, isPersonal: true });
  const { code: secret, until } = await room.invite('edit');
  expect(await signIn({ secret, personalLink: personalLink.slice(0, -1) })).toMatchObject({
    type: 'wrong-secret',
  });
  expect(await signIn({ secret, personalLink })).toMatchObject({ space: tern.space, until });
  expect(await tryLink(room, personalLink)).toMatchObject({ isPersonal: true });
});

test('a link ends when it is revoked, with its person, with Present and with the token', async () => {
  await using room = await makeTestClass();
  const unknown = { type: 'wrong-secret' };
  const tern = await room.join('follow');
  for (const end of [
    () => tern.send('DELETE', '/me/link'),
    () => room.owner.send('PATCH', `/people/${tern.person}`, { role: 'present' }),
    () => room.owner.send('DELETE', `/people/${tern.person}`),
  ]) {
    const link = await linkOf(tern);
    expect(await tryLink(room, link)).toMatchObject({ isPersonal: true });
    await end();
    await linkOf(tern);
    expect(await tryLink(room, link)).toMatchObject(unknown);
  }
  const link = await linkOf(await room.join('edit'));
  await using renewed = await makeTestClass(room.cluster, 'another token');
  expect(await tryLink(renewed, link)).toMatchObject(unknown);
  expect(await room.owner.json('PUT', '/me/link')).toMatchObject({ status: 400 });
});
