/** A class from outside: leading, presence, questions, restarts and its end. */
import { once } from 'node:events';
import { questionDetail } from '@stormglass/contract';
import { WRITE_RETRY_MS } from '@stormglass/control';
import { StoreRefusal } from '@stormglass/runtime';
import { isDeepStrictEqual } from 'node:util';
import { afterEach, expect, test, vi } from 'vitest';
import { WebSocket } from 'ws';
import { makeTestClass } from '../../testkit/test-class.ts';
import { AWAY_AFTER_MS } from './lead-register.ts';
import { QUESTIONS_MAX } from './questions.ts';

type Room = Awaited<ReturnType<typeof makeTestClass>>;

const atStep = (step: number) => ({ lesson: { id: 'a-cache-hit', step } });

async function ask({ owner }: Room, body: object = { text: 'Which?', answers: ['a', 'b', 'c'] }) {
  return `/questions/${questionDetail.parse(await owner.json('POST', '/questions', body)).id}`;
}

const fillDisk = ({ cluster }: Room) =>
  vi
    .spyOn(cluster.ownStore, 'save')
    .mockRejectedValue(new StoreRefusal({ type: 'storage-full', detail: 'Full.' }));

afterEach(() => vi.useRealTimers());

test('followers get the newest place, at most ten times a second, and latecomers immediately', async () => {
  await using room = await makeTestClass();
  const tern = await room.join('follow');
  const [early, eva] = [
    await tern.follow(),
    await (await room.signIn((await room.invite('present')).link, 'Eva')).follow(),
  ];
  const startedMs = performance.now();
  for (let step = 1; step <= 40; step += 1) await eva.send({ type: 'lead', at: atStep(step) });
  expect(await early.until('lead', ({ at }) => isDeepStrictEqual(at, atStep(40)))).toMatchObject({
    by: 'Eva',
    status: 'leading',
    at: atStep(40),
  });
  expect(early.all('lead').length).toBeLessThanOrEqual(2 + (performance.now() - startedMs) / 100);
  expect((await tern.follow()).all('lead')).toEqual([early.last('lead')]);
  expect(early.all('events')).toEqual([]);
  expect(await room.owner.json('PUT', '/lead', { leson: {} })).toMatchObject({ status: 400 });
  expect(
    await room.owner.json('PUT', '/lead', { run: 'r', note: 'x'.repeat(9_000) }),
  ).toMatchObject({ status: 413 });
});

test('another page of the presenter does not keep alive a place that is tied to its stream', async () => {
  await using room = await makeTestClass();
  const wall = await room.owner.follow({ autoPong: false });
  const other = await room.owner.follow({ autoPong: false });
  const at = { lab: { link: '#x=abc' } };
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  for (const [isTiedToStream, status] of [
    [undefined, 'leading'],
    [true, 'away'],
  ]) {
    await wall.send({ type: 'lead', at, isTiedToStream });
    vi.advanceTimersByTime(AWAY_AFTER_MS - 1);
    await other.send({ type: 'here', status: 'with' });
    vi.advanceTimersByTime(1);
    expect(await room.owner.json('GET', '/lead')).toMatchObject({ status, at });
  }
  await wall.send({ type: 'here', status: 'with' });
  expect(await room.owner.json('GET', '/lead')).toMatchObject({ status: 'leading' });
});

test('a presenter who leads over HTTP is away only after having had a stream', async () => {
  await using room = await makeTestClass();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  for (const status of ['leading', 'away']) {
    await room.owner.send('PUT', '/lead', atStep(1));
    await using restarted = await makeTestClass(room.cluster);
    vi.advanceTimersByTime(AWAY_AFTER_MS);
    for (const { owner } of [room, restarted])
      expect(await owner.json('GET', '/lead')).toMatchObject({ status });
    await room.owner.follow({ autoPong: false });
  }
});

test("a place takes null as absent, and the values of Step's address", async () => {
  await using room = await makeTestClass();
  const place = async () => (await room.owner.json('GET', '/lead'))['at'];
  const at = { run: 'r', t: 1.5, a: '7', selected: 3, key: '\u0001'.repeat(1_024) };
  await room.owner.send('PUT', '/lead', { ...at, lesson: null, b: null, caption: null });
  expect(await place()).toEqual(at);
  const eva = await room.owner.follow();
  await eva.send({
    type: 'lead',
    at: { lesson: { ...atStep(2).lesson, against: null }, dag: null },
  });
  expect(await place()).toEqual(atStep(2));
});

test('counts are hidden while open, for Present once closed, and for all once shown', async () => {
  await using room = await makeTestClass();
  const tern = await room.join('follow', 'Tern');
  const [phone, wall] = [await tern.follow(), await room.owner.follow()];
  const path = await ask(room);
  for (const answer of [0, 1]) await tern.send('PUT', `${path}/mine`, { answer });
  expect(await tern.json('PUT', `${path}/mine`, { answer: 3 })).toMatchObject({ status: 400 });
  const counts = [0, 1, 0];
  for (const [status, forEva, forTern] of [
    ['open'],
    ['closed', counts],
    ['shown', counts, counts],
  ]) {
    expect((await room.owner.json('PATCH', path, { status }))['counts']).toEqual(forEva);
    expect((await tern.json('GET', path))['counts']).toEqual(forTern);
    const shown = [
      wall.until('question', (frame) => frame.status === status),
      phone.until('question', (frame) => frame.status === status && frame.mine === 1),
    ];
    expect(await Promise.all(shown)).toMatchObject([{ status }, { status, answered: 1, mine: 1 }]);
    expect([wall.last('question')?.counts, phone.last('question')?.counts]).toEqual([
      forEva,
      forTern,
    ]);
  }
  expect(await tern.json('PUT', `${path}/mine`, { answer: 0 })).toMatchObject({
    type: 'question-closed',
  });
  expect(await room.owner.json('GET', path)).toMatchObject({ people: [{ name: 'Tern' }] });
  expect(await tern.json('GET', path)).not.toHaveProperty('people');
});

test('a second vote keeps the first, and counts neither late answers nor people who left', async () => {
  await using room = await makeTestClass();
  const [tern, gull] = [await room.join('follow'), await room.join('follow')];
  const path = await ask(room);
  for (const person of [tern, gull]) await person.send('PUT', `${path}/mine`, { answer: 0 });
  for (const status of ['closed', 'open']) await room.owner.send('PATCH', path, { status });
  expect(await tern.json('GET', path)).not.toHaveProperty('before');
  expect(await tern.json('PUT', `${path}/mine`, { answer: 0, round: 1 })).toMatchObject({
    status: 409,
  });
  for (const person of [tern, gull]) await person.send('PUT', `${path}/mine`, { answer: 2 });
  await gull.send('DELETE', '/me');
  await room.owner.send('PATCH', path, { status: 'shown' });
  expect(await tern.json('GET', path)).toMatchObject({
    round: 2,
    before: [2, 0, 0],
    counts: [0, 0, 1],
  });
  expect(await room.owner.json('PATCH', path, { status: 'open' })).toMatchObject({
    round: 3,
    before: [2, 0, 0],
  });
});

test("a lesson's question has the lesson's answers, or ten if the server knows none", async () => {
  await using room = await makeTestClass();
  const lesson = 'a-causal-cut';
  const path = await ask(room, { lesson, step: 5 });
  await room.owner.send('PUT', `${path}/mine`, { answer: 1 });
  await room.owner.send('PATCH', path, { status: 'closed' });
  expect(await room.owner.json('POST', '/questions', { lesson, step: 5 })).toMatchObject({
    before: [0, 1, 0],
  });
  for (const body of [
    { lesson, step: 1 },
    { lesson: 'none', step: 5 },
  ]) {
    const mine = `${await ask(room, body)}/mine`;
    expect(await room.owner.json('PUT', mine, { answer: 9 })).toMatchObject({ mine: 9 });
    expect(await room.owner.json('PUT', mine, { answer: 10 })).toMatchObject({ status: 400 });
  }
});

test('several questions can be open until the class is over', async () => {
  await using room = await makeTestClass();
  const paths = [await ask(room), await ask(room)];
  const states = () => Promise.all(paths.map((path) => room.owner.json('GET', path)));
  expect(await states()).toMatchObject([{ status: 'open' }, { status: 'open' }]);
  await room.owner.send('DELETE', '/lead');
  expect(await states()).toMatchObject([{ status: 'closed' }, { status: 'closed' }]);
});

test('the oldest questions are forgotten', async () => {
  await using room = await makeTestClass();
  const oldest = await ask(room);
  await Promise.all(Array.from({ length: QUESTIONS_MAX }, () => ask(room)));
  expect(await room.owner.json('GET', oldest)).toMatchObject({ status: 404 });
  expect(await room.cluster.ownStore.count('class/question/')).toBe(QUESTIONS_MAX);
});

test('a class continues after a restart, with higher numbers', async () => {
  await using first = await makeTestClass();
  const { link } = await first.invite('follow');
  const tern = await first.signIn(link);
  await ask(first);
  await tern.send('PUT', `${await ask(first)}/mine`, { answer: 2 });
  const { number } = await first.owner.json('PUT', '/lead', atStep(4));
  await using second = await makeTestClass(first.cluster);
  const stream = await second.visitor(tern.headers).follow();
  expect(stream.last('lead')?.at).toEqual(atStep(4));
  expect(stream.last('question')).toMatchObject({ status: 'open', mine: 2 });
  for (const type of ['lead', 'question', 'people'] as const)
    expect(stream.last(type)?.number).toBeGreaterThan(Number(number));
  expect((await second.signIn(link)).role).toBe('follow');
});

test.each(['a retry', 'the shutdown'])(
  'a class continues while the disk is full, and %s stores it',
  async (by) => {
    await using first = await makeTestClass();
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const full = fillDisk(first);
    const tern = await first.join('follow');
    const path = await ask(first);
    await tern.send('PUT', '/lessons/a-cache-hit/mine', { solution: '', verdict: 'broken' });
    await first.owner.send('PUT', '/lead', atStep(2));
    full.mockRestore();
    await (by === 'a retry' ? vi.advanceTimersByTimeAsync(WRITE_RETRY_MS) : first.app.close());
    await using second = await makeTestClass(first.cluster);
    for (const list of ['/people', '/invitations', '/lessons/a-cache-hit/solutions'])
      expect(await second.owner.json('GET', list)).toHaveLength(1);
    expect(await second.owner.json('GET', path)).toMatchObject({ status: 'open' });
    expect(await second.owner.json('GET', '/lead')).toMatchObject({ at: atStep(2) });
  },
);

test('a full disk keeps a replaced sign-in, but not a revoked one', async () => {
  await using first = await makeTestClass();
  let tern = await first.join('follow');
  fillDisk(first);
  for (const role of ['edit', 'present'] as const)
    tern = await first.signIn((await first.invite(role)).link, undefined, tern);
  await using second = await makeTestClass(first.cluster);
  expect(await second.owner.json('GET', '/people')).toMatchObject([{ id: tern.person }]);
  await tern.send('DELETE', '/me');
  await using third = await makeTestClass(first.cluster);
  expect(await third.owner.json('GET', '/people')).toEqual([]);
});

test('closing says that the class is over, and deletes what the export held', async () => {
  await using room = await makeTestClass();
  const { link: secret } = await room.invite('follow', { title: 'Systems' });
  const tern = await room.signIn(secret, 'Tern');
  const stream = await tern.follow();
  await tern.send('PUT', `${await ask(room)}/mine`, { answer: 1 });
  expect(await room.owner.json('GET', '/class/export')).toMatchObject({
    title: 'Systems',
    people: [{ id: tern.person, name: 'Tern' }],
    questions: [{ text: 'Which?', votes: [{ person: tern.person, answer: 1 }] }],
  });
  await room.owner.send('DELETE', '/class');
  expect(await stream.closed).toBe(1008);
  expect(stream.last('lead')?.status).toBe('over');
  await using next = await makeTestClass(room.cluster);
  expect(await next.owner.json('GET', '/class/export')).toMatchObject({
    people: [],
    questions: [],
  });
  expect(await next.anonymous.json('POST', '/sign-in', { secret })).toMatchObject({ status: 410 });
});

test.each([
  ['follow', '', false],
  ['follow', '?images=true', true],
  ['edit', '', true],
  ['edit', '?images=false', false],
] as const)('compression for %s with %j: %s', async (role, query, isAgreed) => {
  await using room = await makeTestClass();
  const { headers } = await room.join(role);
  const socket = new WebSocket(`${room.url}/api/v1/events${query}`, { headers });
  await once(socket, 'open');
  expect(socket.extensions).toBe(isAgreed ? 'permessage-deflate' : '');
});
