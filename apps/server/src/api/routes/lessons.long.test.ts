/** Lessons and solutions, over HTTP. */
import { digestOf } from '@stormglass/lessons';
import { builtInLessons } from '@stormglass/lessons/built-in';
import { storedCodec } from '@stormglass/node';
import { expect, test } from 'vitest';
import { verdictOf } from '../../class/lessons/lesson-checker.ts';
import { SOLUTIONS_MAX } from '../../class/lessons/solutions.ts';
import { makeTestClass } from '../../testkit/test-class.ts';

const ID = 'the-lost-passenger';
const original = builtInLessons().find(({ lesson }) => lesson.id === ID)!.text;
const own = original.replace(ID, 'own');
const work = { solution: 'level causal', verdict: 'broken', ways: 3 };

type Room = Awaited<ReturnType<typeof makeTestClass>>;
const upload = (
  { app, owner }: Room,
  id: string,
  payload: string | Buffer,
  type = 'text/markdown',
) =>
  app.inject({
    method: 'PUT',
    url: `/api/v1/lessons/${id}`,
    headers: { ...owner.headers, 'content-type': type },
    payload,
  });

test('a true lesson is stored, and deleting it brings back what it replaced', async () => {
  await using room = await makeTestClass();
  const { send, json } = room.owner;
  const added = await upload(room, 'own', Buffer.from(`\uFEFF${own}`, 'utf16le'));
  expect(added.statusCode).toBe(201);
  expect(added.json()).toMatchObject({
    id: 'own',
    title: 'The lost passenger',
    digest: digestOf(own),
    ways: 4,
  });
  expect(await json('GET', '/lessons')).toMatchObject({
    0: { id: 'why-a-cache' },
    12: { ways: 30, isBuiltIn: true },
    15: { id: 'one-call', ways: 0 },
    17: added.json<object>(),
  });
  await send('PUT', '/lessons/own/mine', { ...work, isDone: true });
  await send('PUT', '/lessons/own/mine', work);
  expect(await json('GET', '/lessons')).toHaveProperty('17.isDone', true);
  expect(await (await room.join('follow')).json('GET', '/lessons')).not.toHaveProperty('17.isDone');
  expect((await send('DELETE', '/lessons/own')).statusCode).toBe(204);
  expect(await json('GET', '/lessons/own')).toMatchObject({ type: 'lesson-not-found' });
  expect(await json('GET', '/class/export')).toMatchObject({ solutions: [] });

  const replaced = await send('POST', '/lessons', {
    text: original
      .replace('Two gangways', 'Two doors')
      .replace(/## Variants[^]*?(?=## Tries)/u, ''),
  });
  expect(replaced.statusCode).toBe(200);
  expect(replaced.json()).toMatchObject({
    id: ID,
    warnings: [{ detail: expect.stringContaining('no variants') }],
  });
  expect((await send('GET', `/lessons/${ID}`)).body).toContain('Two doors');
  await send('DELETE', `/lessons/${ID}`);
  expect((await send('DELETE', `/lessons/${ID}`)).statusCode).toBe(400);
  expect((await send('GET', `/lessons/${ID}`)).body).toBe(original);
});

test('of two uploads with If-None-Match: * one is stored, and a lesson has no tag to match', async () => {
  await using room = await makeTestClass();
  const send = (method: 'PUT' | 'DELETE', text: string | undefined, condition: object) =>
    room.send(method, '/api/v1/lessons/own', text && { text }, {
      ...room.owner.headers,
      ...condition,
    });
  const texts = [own, own.replace('Two gangways', 'Two doors')];
  const answers = await Promise.all(
    texts.map((text) => send('PUT', text, { 'if-none-match': '*' })),
  );
  const statuses = answers.map(({ statusCode }) => statusCode);
  expect(new Set(statuses)).toEqual(new Set([201, 412]));
  expect((await send('DELETE', undefined, { 'if-match': '"1"' })).json()).toMatchObject({
    status: 412,
    current: { text: texts[statuses.indexOf(201)] },
  });
});

test('the id is written into its own line, whatever ends the lines', async () => {
  await using room = await makeTestClass();
  const text = own.replace('id: own', '\u2028\u2029id: own');
  expect((await upload(room, 'other', text)).statusCode).toBe(201);
  const stored = await room.owner.send('GET', '/lessons/other');
  expect(stored.body).toBe(text.replace('id: own', 'id: other'));
});

test('a refused lesson names the cause and is not stored', async () => {
  await using room = await makeTestClass();
  const line = own.split('\n').findIndex((each) => each.endsWith('→ 12')) + 1;
  for (const [text, problem] of [
    [own.replace('→ 12', '→ 13'), { status: 400, type: 'lesson-untrue', problems: [{ line }] }],
    ['', { problems: [{ line: 1 }] }],
    [own.repeat(20), { status: 413 }],
    [Buffer.from('Köln', 'latin1'), { detail: expect.stringContaining('Save it as UTF-8') }],
  ] as const) {
    expect((await upload(room, 'own', text)).json()).toMatchObject(problem);
  }
  expect((await upload(room, 'own', own, 'text/plain')).body).toContain('as text/markdown');
  expect((await room.owner.send('GET', '/lessons/own')).statusCode).toBe(404);
});

test('a busy machine does not call a lesson untrue', () => {
  expect(verdictOf({ ok: false, reason: 'starved' })).toMatchObject({
    failure: { type: 'overloaded' },
  });
  expect(verdictOf({ ok: false, reason: 'time-limit' })).toMatchObject({ value: { ok: false } });
});

test('uploads beyond the queue are refused', async () => {
  await using room = await makeTestClass();
  const answers = await Promise.all(Array.from({ length: 18 }, () => upload(room, 'own', 'x')));
  expect(answers.filter(({ statusCode }) => statusCode === 503)).toHaveLength(2);
});

test('the newest solution of each person is kept until the class closes', async () => {
  await using room = await makeTestClass();
  const path = `/lessons/${ID}`;
  const tern = await room.join('follow', 'Tern');
  const auk = await room.join('follow', 'Auk');
  await tern.send('PUT', `${path}/mine`, { ...work, solution: 'level lww' });
  for (const { send } of [tern, auk]) await send('PUT', `${path}/mine`, work);
  await tern.send('PUT', '/lessons/a-cache-hit/mine', work);
  await tern.send('PATCH', '/me', { name: 'Gull' });
  await auk.send('DELETE', '/me');
  expect(
    (await tern.send('PUT', `${path}/mine`, { ...work, solution: 'x'.repeat(8_001) })).statusCode,
  ).toBe(413);
  expect((await tern.send('PUT', '/lessons/none/mine', work)).statusCode).toBe(404);
  expect(await room.owner.json('GET', `${path}/solutions`)).toEqual([
    { person: tern.person, name: 'Gull', ...work, firstSolution: 'level lww' },
    { person: auk.person, name: 'Auk', ...work, hasLeft: true },
  ]);
  expect(await room.owner.json('GET', '/class/export')).toHaveProperty('solutions.length', 3);

  await room.owner.send('DELETE', '/class');
  await using restarted = await makeTestClass(room.cluster);
  for (const { owner } of [room, restarted])
    expect(await owner.json('GET', `${path}/solutions`)).toEqual([]);
});

test('the first try stays beside the newest solution, but not in the text for grading', async () => {
  await using room = await makeTestClass();
  const [tern, auk] = [await room.join('follow'), await room.join('follow')];
  const path = `/lessons/${ID}`;
  for (const solution of ['# first', '# second'])
    await tern.send('PUT', `${path}/mine`, { ...work, solution });
  for (const person of [tern, auk])
    await person.send('PUT', `${path}/mine`, { ...work, firstSolution: '# offline' });
  expect(await room.owner.json('GET', `${path}/solutions`)).toMatchObject([
    { ...work, firstSolution: '# first' },
    { ...work, firstSolution: '# offline' },
  ]);
  expect((await room.owner.send('GET', `${path}/solutions?format=text`)).body).not.toContain(
    '# first',
  );
  const long = { ...work, firstSolution: 'x'.repeat(8_001) };
  expect((await auk.send('PUT', `${path}/mine`, long)).statusCode).toBe(413);
});

test("the address replaces the id in the file's head", async () => {
  await using room = await makeTestClass();
  expect((await upload(room, 'own', original)).json()).toMatchObject({
    id: 'own',
    digest: digestOf(own),
  });
  expect((await room.owner.send('GET', '/lessons/own')).body).toBe(own);
});

test('an address that is no id is refused without blaming the file', async () => {
  await using room = await makeTestClass();
  for (const id of ['No_Id', 'own%0Aauthor:x', 'a'.repeat(65)]) {
    expect((await upload(room, id, own)).json()).toMatchObject({
      type: 'invalid-request',
      detail: expect.stringMatching(/^A lesson cannot be called/u),
    });
  }
});

test('a client that accepts only JSON gets the summary with the text', async () => {
  await using room = await makeTestClass();
  const read = (accept: string) => room.owner.send('GET', `/lessons/${ID}`, undefined, { accept });
  expect((await read('application/json')).json()).toMatchObject({
    id: ID,
    ways: 4,
    text: original,
    parsed: { id: ID, task: { mayChange: ['level', 'ann', 'ben'] } },
  });
  expect((await read('application/json, */*')).body).toBe(original);
});

test('a full disk refuses solutions and lessons', async () => {
  await using room = await makeTestClass();
  const full = { type: 'storage-full', detail: 'Full.' };
  Object.assign(room.cluster.ownStore, {
    reserve: (bytes: number) => (bytes > 0 ? full : undefined),
  });
  expect(await room.owner.json('PUT', `/lessons/${ID}/mine`, work)).toMatchObject(full);
  expect(await room.owner.json('GET', `/lessons/${ID}/solutions`)).toEqual([]);
  expect((await upload(room, 'own', own)).json()).toMatchObject(full);
});

test('at the limit, only the solutions of people who left make room', async () => {
  await using first = await makeTestClass();
  const detail = { person: 'owner', name: 'Owner', ...work };
  const bytes = storedCodec((value) => value).encode({ lesson: 'other', detail });
  await first.cluster.ownStore.save(
    Array.from({ length: SOLUTIONS_MAX - 1 }, (_, index) => ({
      key: `solutions/${index}/owner`,
      bytes,
    })),
  );
  await using room = await makeTestClass(first.cluster);
  const [tern, auk] = [await room.join('follow'), await room.join('follow')];
  const path = `/lessons/${ID}`;
  await tern.send('PUT', `${path}/mine`, work);
  expect(await auk.json('PUT', `${path}/mine`, work)).toMatchObject({ type: 'class-full' });
  await tern.send('DELETE', '/me');
  await auk.send('PUT', `${path}/mine`, work);
  expect(await room.owner.json('GET', `${path}/solutions`)).toMatchObject([{ person: auk.person }]);
});
