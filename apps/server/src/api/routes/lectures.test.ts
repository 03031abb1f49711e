/** Lectures, over HTTP. */
import { expect, test } from 'vitest';
import { makeTestClass } from '../../testkit/test-class.ts';

const BUILT_IN = '/lectures/stateful-serverless';
const lectureOf = (id: string, link = '/learn/the-lost-passenger?step=2') => ({
  text: `---\nlecture: ${id}\ntitle: Mine\n---\n## A part\n### An item (4 min)\n[Go](${link})\n`,
});

test('a lecture is stored, and deleting it brings back what it replaced', async () => {
  await using room = await makeTestClass();
  const { send, json } = room.owner;
  const builtIn = { id: 'stateful-serverless', minutes: 50, isBuiltIn: true };
  expect((await send('POST', '/lectures', lectureOf('own'))).statusCode).toBe(201);
  expect(await json('GET', '/lectures')).toMatchObject([
    builtIn,
    { id: 'own', parts: [{ title: 'A part', minutes: 4 }], isBuiltIn: false },
  ]);
  expect((await send('GET', '/lectures/own')).body).toBe(lectureOf('own').text);
  expect((await send('PUT', BUILT_IN, lectureOf(builtIn.id))).statusCode).toBe(200);
  expect(await json('GET', '/lectures')).toMatchObject([{ title: 'Mine' }, { id: 'own' }]);
  for (const path of [BUILT_IN, '/lectures/own'])
    expect((await send('DELETE', path)).statusCode).toBe(204);
  expect(await json('GET', '/lectures')).toMatchObject([builtIn]);
  expect((await send('DELETE', BUILT_IN)).statusCode).toBe(400);
  expect(await json('GET', '/lectures/own')).toMatchObject({ type: 'lecture-not-found' });
});

test('a lecture that could not play is refused, and so is a follower’s', async () => {
  await using room = await makeTestClass();
  const { json } = room.owner;
  expect(await json('POST', '/lectures', lectureOf('own', '/learn/none'))).toMatchObject({
    type: 'lesson-untrue',
    detail: expect.stringContaining('There is no lesson "none"'),
  });
  expect(await json('PUT', '/lectures/other', lectureOf('own'))).toMatchObject({
    type: 'invalid-request',
  });
  expect((await json('POST', '/lessons', lectureOf('own'))).detail).toContain('/api/v1/lectures');
  const follower = await room.join('follow');
  expect((await follower.send('POST', '/lectures', lectureOf('own'))).statusCode).toBe(403);
  expect(await follower.json('GET', '/lectures')).toHaveLength(1);
});

test('the class can be led to an item of a lecture', async () => {
  await using room = await makeTestClass();
  const at = { lecture: { id: 'stateful-serverless', item: 1, slide: 2 } };
  expect((await room.owner.send('PUT', '/lead', at)).statusCode).toBe(200);
  expect(await (await room.join('follow')).json('GET', '/lead')).toMatchObject({ at });
});
