/** Coming in: codes, links, places, ends and wrong tries. */
import { createHash, createHmac } from 'node:crypto';
import { storedCodec } from '@stormglass/node';
import { afterEach, expect, test, vi } from 'vitest';
import { CODE_WORDS } from '../../access/code-words.ts';
import { INVITATIONS_MAX } from '../../access/invitations.ts';
import { readSecret } from '../../access/secrets.ts';
import { WRONG_TRIES_MAX } from '../../access/wrong-tries.ts';
import { makeTestClass, OWNER_SECRET, TOKEN } from '../../testkit/test-class.ts';
import { startTestCluster } from '../../testkit/test-cluster.ts';

const inHours = (hours: number) => new Date(Date.now() + hours * 3_600_000).toISOString();

afterEach(() => vi.useRealTimers());

test('there are 1,500 different words of four letters', () => {
  expect(new Set(CODE_WORDS).size).toBe(1_500);
  expect(CODE_WORDS.filter((word) => !/^[A-Z]{4}$/u.test(word))).toEqual([]);
});

test.each([
  'coil4801',
  ' Coil 48 01.',
  'C01L–48Ol',
  'ＣＯＩＬ－４８０１',
  'http://a.test/join#COIL-4801',
])('%j is read as a code', (typed) => {
  expect(readSecret(typed)).toBe('COIL-4801');
});

test('a code shows the class before joining, and admits with a name or a bird', async () => {
  await using room = await makeTestClass();
  expect(await room.anonymous.json('GET', '/sign-in')).toEqual({
    hasInvitations: false,
    isStartedForClass: true,
  });
  await room.owner.send('PATCH', '/me', { name: 'Eva' });
  const { code = '', link, until } = await room.invite('follow', { title: 'Systems' });
  expect(link).toBe(`http://class.test:4600/join#${code}`);
  expect(await room.anonymous.json('GET', '/sign-in')).toEqual({
    hasInvitations: true,
    isStartedForClass: true,
  });
  expect(await room.signIn(code.toLowerCase(), '\u202E Curlew\n')).toMatchObject({
    name: 'Curlew',
    role: 'follow',
    space: 'class',
    until,
  });
  expect(await room.anonymous.json('POST', '/sign-in/preview', { secret: code })).toEqual({
    role: 'follow',
    title: 'Systems',
    by: 'Eva',
    people: 1,
    name: 'Tern',
  });
  expect((await room.signIn(code)).name).toBe('Heron');
  expect(await room.invite('present')).not.toHaveProperty('code');
});

test('a name is visible, and has no half characters', async () => {
  await using room = await makeTestClass();
  const { link } = await room.invite('follow');
  const nameFor = async (typed: string) => (await room.signIn(link, typed)).name;
  expect(await nameFor('\u200B \u3164')).toBe('Curlew');
  expect(await nameFor('Ann\uD83D')).toBe('Ann');
  // The joiner is invisible, but part of the picture.
  expect(await nameFor('\u{1F469}\u200D\u{1F4BB}')).toBe('\u{1F469}\u200D\u{1F4BB}');
});

test('a crowd gets exactly the places there are, and scanning twice takes one', async () => {
  await using room = await makeTestClass();
  const { id, link: secret } = await room.invite('follow', { peopleMax: 3 });
  const first = await room.signIn(secret);
  const crowd = await Promise.all(
    Array.from({ length: 6 }, () => room.anonymous.json('POST', '/sign-in', { secret })),
  );
  expect(crowd.filter(({ type }) => type === 'class-full')).toHaveLength(4);
  expect(await first.json('POST', '/sign-in', { secret })).toMatchObject({ person: first.person });
  await room.owner.send('PATCH', `/invitations/${id}`, { peopleMax: 4 });
  await room.signIn(secret);
  expect(await room.owner.json('GET', '/people')).toHaveLength(4);
});

test('an ended invitation admits nobody, and signs its people out only on request', async () => {
  await using room = await makeTestClass();
  const { id, link: secret } = await room.invite('follow');
  const [tern, other] = [await room.signIn(secret), await room.join('follow')];
  await room.owner.send('DELETE', `/invitations/${id}`);
  expect(await room.anonymous.json('POST', '/sign-in', { secret })).toMatchObject({
    type: 'invitation-over',
    status: 410,
  });
  const stream = await tern.follow();
  await room.owner.send('DELETE', `/invitations/${id}?people=true`);
  expect(await stream.closed).toBe(1008);
  expect(await room.owner.json('GET', '/people')).toMatchObject([{ id: other.person }]);
});

test('a sign-in ends with its invitation, and a new code brings the same person back', async () => {
  await using room = await makeTestClass();
  const { id, link: secret } = await room.invite('edit', { until: inHours(1) });
  const tern = await room.signIn(secret, 'Tern');
  const stream = await tern.follow();
  vi.useFakeTimers({ toFake: ['Date', 'setTimeout', 'clearTimeout'], shouldAdvanceTime: true });
  await room.owner.send('PATCH', `/invitations/${id}`, { until: inHours(2) });
  vi.advanceTimersByTime(1.5 * 3_600_000);
  expect(await tern.json('GET', '/me')).toMatchObject({ name: 'Tern' });
  vi.advanceTimersByTime(3_600_000);
  expect(await stream.closed).toBe(1008);
  expect(await tern.json('POST', '/sign-in', { secret })).toMatchObject({ status: 410 });
  const again = await room.signIn((await room.invite('edit')).link, undefined, tern);
  expect(again).toMatchObject({ person: tern.person, name: 'Tern', space: tern.space });
  expect(await tern.json('GET', '/me')).toMatchObject({ status: 401 });
});

test('the token is taken with the line end of the file that it came from', async () => {
  await using room = await makeTestClass();
  const preview = await room.anonymous.json('POST', '/sign-in/preview', { secret: `${TOKEN}\r\n` });
  expect(preview).toMatchObject({ role: 'owner' });
});

test('too many wrong tries stop codes for the rest of a minute, but neither links nor cookies', async () => {
  await using room = await makeTestClass();
  const { link: secret } = await room.invite('follow');
  const inside = await room.signIn(secret);
  vi.useFakeTimers({ toFake: ['performance'] });
  for (let tries = 0; tries < WRONG_TRIES_MAX; tries += 1) {
    const path = tries % 2 === 0 ? '/sign-in' : '/sign-in/preview';
    const { detail } = await room.anonymous.json('POST', path, { secret: 'QQQQ-0000' });
    expect(detail).toContain('This code is not recognized');
  }
  vi.advanceTimersByTime(40_000);
  const refused = await room.anonymous.send('POST', '/sign-in', { secret });
  expect(refused.json()).toMatchObject({ type: 'too-many-tries', status: 429 });
  expect(refused.headers['retry-after']).toBe('20');
  expect(await inside.json('GET', '/me')).toMatchObject({ role: 'follow' });
  expect(await room.anonymous.json('POST', '/sign-in/preview', { secret: TOKEN })).toMatchObject({
    status: 429,
  });
  await Promise.all([room.signIn(OWNER_SECRET), room.join('present')]);
  vi.advanceTimersByTime(20_000);
  expect((await room.signIn(secret)).role).toBe('follow');
});

test("the owner's link works once, for ten minutes", async () => {
  await using room = await makeTestClass();
  const body = { secret: OWNER_SECRET };
  await room.anonymous.send('POST', '/sign-in/preview', body);
  expect((await room.signIn(OWNER_SECRET)).role).toBe('owner');
  expect(await room.anonymous.json('POST', '/sign-in', body)).toMatchObject({ status: 410 });
  await using late = await makeTestClass();
  vi.setSystemTime(Date.now() + 600_000);
  expect(await late.anonymous.json('POST', '/sign-in', body)).toMatchObject({ status: 410 });
});

test('invitations are limited in time and number', async () => {
  await using room = await makeTestClass();
  const invite = (until?: string) =>
    room.owner.json('POST', '/invitations', { role: 'follow', until });
  expect(await invite('noon')).toMatchObject({ status: 400 });
  vi.setSystemTime(Date.now());
  const { link: secret } = await room.invite('follow', { until: inHours(-1) });
  expect(await room.anonymous.json('POST', '/sign-in', { secret })).toMatchObject({ status: 410 });
  const far = await room.invite('follow', { until: inHours(31 * 24) });
  expect(far.until).toBe(inHours(30 * 24));
  await room.owner.send('PATCH', `/invitations/${far.id}`, { until: inHours(-1) });
  const [first] = await Promise.all(
    Array.from({ length: INVITATIONS_MAX }, () => room.invite('edit')),
  );
  expect(await invite()).toMatchObject({ type: 'class-full' });
  await room.owner.send('DELETE', `/invitations/${first?.id}`);
  expect(await invite()).toMatchObject({ role: 'follow' });
});

test('a sign-in that was stored before there were roles still opens', async () => {
  const cluster = await startTestCluster();
  const hash = createHmac('sha256', createHash('sha256').update(TOKEN).digest())
    .update('old')
    .digest('base64url');
  const record = { person: 'p', name: 'Eva', role: 'owner', space: 'main', until: inHours(1) };
  await cluster.ownStore.save([
    { key: `sign-in/${hash}`, bytes: storedCodec((value) => value).encode(record) },
  ]);
  await using room = await makeTestClass(cluster);
  expect(await room.visitor({ cookie: 'stormglass-4600=old' }).json('GET', '/me')).toEqual(record);
});

test("only the owner moves the end of a presenter's sign-in", async () => {
  await using room = await makeTestClass();
  const { id, link } = await room.invite('follow');
  const [eva, tern] = [await room.signIn(link), await room.signIn(link)];
  await room.owner.send('PATCH', `/people/${eva.person}`, { role: 'present' });
  const until = inHours(2);
  await eva.send('PATCH', `/invitations/${id}`, { until });
  expect(await tern.json('GET', '/me')).toMatchObject({ until });
  expect(await eva.json('GET', '/me')).toMatchObject({ until: eva.until });
  await room.owner.send('PATCH', `/invitations/${id}`, { until });
  expect(await eva.json('GET', '/me')).toMatchObject({ until });
});

test('a new token frees the places, and keeps their people in the export', async () => {
  await using first = await makeTestClass();
  const { id, link } = await first.invite('follow', { peopleMax: 1 });
  await first.signIn(link, 'Tern');
  await using second = await makeTestClass(first.cluster, 'another token');
  const invitation = await second.owner.json('PATCH', `/invitations/${id}`, {});
  expect(invitation).toMatchObject({ people: 0 });
  await second.signIn(String(invitation['link']), 'Gull');
  expect(await second.owner.json('GET', '/people')).toMatchObject([{ name: 'Gull' }]);
  expect(await second.owner.json('GET', '/class/export')).toHaveProperty('people.length', 2);
});

test("a follower's cookie ends with the invitation, and is renewed for more time or a space", async () => {
  await using room = await makeTestClass();
  vi.setSystemTime(Date.now());
  const { id, link: secret } = await room.invite('follow', { until: inHours(1) });
  const { headers } = await room.anonymous.send('POST', '/sign-in', { secret });
  expect(headers['set-cookie']).toContain('Max-Age=3600;');
  const tern = await room.signIn(secret);
  const renewed = async () => (await tern.send('GET', '/me')).headers['set-cookie'];
  await room.owner.send('PATCH', `/invitations/${id}`, { until: inHours(2) });
  expect(await renewed()).toContain('Max-Age=7200;');
  await room.owner.send('PATCH', `/people/${tern.person}`, { role: 'edit' });
  expect(await renewed()).toContain('Max-Age=2592000;');
});

test('a second sign-in takes the name, and sends the cookie again', async () => {
  await using room = await makeTestClass();
  const { link } = await room.invite('follow');
  const tern = await room.signIn(link, 'Tern');
  const again = await room.signIn(link, 'Gull', tern);
  expect(again).toMatchObject({ person: tern.person, name: 'Gull', headers: tern.headers });
  expect((await room.signIn(link, undefined, again)).name).toBe('Gull');
});

test('a presenter lets nobody in for longer than the own sign-in lasts', async () => {
  await using room = await makeTestClass();
  const presenting = await room.invite('present', { until: inHours(2) });
  const eva = await room.signIn(presenting.link);
  const [far, owners] = [
    { until: inHours(29 * 24) },
    await room.invite('edit', { until: inHours(1) }),
  ];
  const own = await eva.json('POST', '/invitations', { role: 'edit', ...far });
  const ownPath = `/invitations/${String(own['id'])}`;
  expect([
    own,
    await eva.json('POST', '/invitations', { role: 'follow' }),
    await eva.json('PATCH', ownPath, far),
    await eva.json('PATCH', `/invitations/${owners.id}`, far),
  ]).toMatchObject(Array.from({ length: 4 }, () => ({ until: eva.until })));

  const sooner = { until: inHours(1) };
  await room.owner.send('PATCH', `/invitations/${presenting.id}`, sooner);
  expect(await eva.json('PATCH', ownPath, {})).toMatchObject(sooner);
  await room.owner.send('PATCH', ownPath, far);
  await eva.send('DELETE', '/me');
  expect(await room.signIn(String(own['code']))).toMatchObject(far);
});

test.each([
  ['DELETE', undefined],
  ['PATCH', { role: 'edit' }],
] as const)(
  "a presenter's invitations end with %s of the presenter, and their people stay",
  async (method, body) => {
    await using room = await makeTestClass();
    const eva = await room.join('present');
    const secret = String((await eva.json('POST', '/invitations', { role: 'edit' }))['code']);
    const tern = await room.signIn(secret);
    await room.owner.send(method, `/people/${eva.person}`, body);
    expect(await room.anonymous.json('POST', '/sign-in', { secret })).toMatchObject({
      status: 410,
    });
    expect(await tern.json('GET', '/me')).toMatchObject({ role: 'edit' });
  },
);

test("the owner's invitations outlast the cookie with which they were made", async () => {
  await using room = await makeTestClass();
  const owner = await room.signIn(OWNER_SECRET);
  const { code } = await owner.json('POST', '/invitations', { role: 'edit' });
  await owner.send('DELETE', '/me');
  expect((await room.signIn(String(code))).role).toBe('edit');
});

test('a preview says whether a code gives nothing more', async () => {
  await using room = await makeTestClass();
  const tern = await room.signIn((await room.invite('follow', { until: inHours(1) })).link);
  const isSignedIn = async (hours: number) => {
    const { link: secret } = await room.invite('follow', { until: inHours(hours) });
    return (await tern.json('POST', '/sign-in/preview', { secret }))['isSignedIn'];
  };
  expect([await isSignedIn(0.5), await isSignedIn(4)]).toEqual([true, undefined]);
});
