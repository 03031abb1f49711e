// Run with `node --test`. It needs no server: `testFolder` runs the folder in memory.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { testFolder } from 'stormglass/testing';

async function openRoom(...names) {
  const cards = [];
  const app = await testFolder(new URL('..', import.meta.url), {
    secrets: { COOKIE_KEY: 'made-up-cookie-key', GIFT_KEY: 'made-up-gift-key' },
    fetch: async (request) => Response.json(cards.push(await request.json())),
  });
  const post = (path, body = {}, cookie = '') =>
    app.request(path, {
      method: 'POST',
      headers: { 'content-type': 'application/json', cookie },
      body: JSON.stringify(body),
    });
  const players = [];
  for (const name of names) {
    const cookie = (await post('/sign-in', { name })).headers.get('set-cookie').split(';')[0];
    const send = (action, body, more = '') => post(`/rooms/red/${action}`, body, cookie + more);
    await send('join');
    players.push(send);
  }
  return { app, cards, post, players };
}

test('the first right answer gets three points, and nobody answers twice', async () => {
  const { app, players } = await openRoom('ann', 'ben', 'constructor');
  const [ann, ben, third] = players;
  await ann('host/next');
  const pointsOf = async (player, text) =>
    (await (await player('answer', { n: 1, text })).json()).points;
  assert.deepEqual(
    [await pointsOf(ann, '8'), await pointsOf(ben, '7'), await pointsOf(third, ' 7')],
    [0, 3, 1],
  );
  assert.equal((await ann('answer', { n: 1, text: '7' })).status, 409);
  assert.deepEqual(await app.get('scores:red'), { ann: 0, ben: 3, constructor: 1 });
});

test('a forged cookie is refused, and only the host asks questions', async () => {
  const { post, players } = await openRoom('ann', 'ben');
  assert.equal((await post('/rooms/red/host/next', {}, 'player=ann.0123')).status, 403);
  assert.equal((await players[1]('host/next')).status, 403);
});

test('the cookie, which is the only proof of a name, lasts for over a year', async () => {
  const { post } = await openRoom();
  const cookie = (await post('/sign-in', { name: 'ann' })).headers.get('set-cookie');
  assert.ok(Number(/Max-Age=(\d+)/u.exec(cookie)[1]) > 365 * 86_400);
});

test('the limit holds for a player who varies the cookie header, and for nobody else', async () => {
  const { app, players } = await openRoom('ann', 'ben');
  const [ann, ben] = players;
  const statuses = [];
  for (let count = 0; count < 7; count += 1)
    statuses.push((await ann('answer', { n: 9, text: '' }, `; other=${count}`)).status);
  assert.deepEqual(statuses, [409, 409, 409, 409, 409, 429, 429]);
  assert.equal((await ben('answer', { n: 9, text: '' })).status, 409);
  await app.advance(1_000);
  assert.equal((await ann('answer', { n: 9, text: '' })).status, 409);
});

test('an approved prize is paid once, and the room is gone two nights later', async () => {
  const { app, cards, players } = await openRoom('ann', 'ben');
  const [ann, ben] = players;
  await ann('host/next');
  await ben('answer', { n: 1, text: '7' });
  await ben('ping');
  await ann('host/finish');
  assert.equal((await ann('host/approve', { ok: true })).status, 204);
  assert.equal((await ann('host/approve', { ok: true })).status, 409);
  assert.deepEqual(
    cards.map(({ winner, cents }) => [winner, cents]),
    [['ben', 30]],
  );
  await app.advance(2 * 86_400_000);
  assert.deepEqual(await app.list(''), ['total:ben', 'user:ann', 'user:ben']);
});
