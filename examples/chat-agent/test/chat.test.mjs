// Run with `node --test`. It needs no server: `testFolder` runs the folder in memory.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { testFolder } from 'stormglass/testing';
import { complete, MODEL_KEY } from '../model-service.mjs';

const DAY = 86_400_000;
const idOf = (number) => String(number).padStart(32, '0');
const [CHAT, OTHER] = [idOf(1), idOf(2)];

/** @param between gets the chunks of each answer of the model, and gives those to send */
async function openChat(between = (chunks) => chunks) {
  const asked = [];
  const app = await testFolder(new URL('..', import.meta.url), {
    secrets: { MODEL_KEY },
    async fetch(request) {
      const body = await request.json();
      asked.push(body);
      const { status, chunks } = complete(request.headers.get('authorization'), body);
      const headers = { 'content-type': 'text/event-stream' };
      return new Response((await between(chunks)).join(''), { status, headers });
    },
  });
  let sent = 0;
  const say = (text, { chat = CHAT, id = idOf((sent += 1)) } = {}) =>
    app.run('turn', { chat, id, text });
  const saved = () => app.get(`chats/${CHAT}`);
  const roles = async () => (await saved()).messages.map(({ role }) => role).join(' ');
  const lastText = async () => (await saved()).messages.at(-1).content;
  const decide = async (ok, run, chat = CHAT) =>
    (await app.run('decide', { chat, ok, run: run ?? (await saved()).approval.run })).result
      .statusCode;
  const orders = () => app.get(`orders/${CHAT}`);
  return { app, asked, say, saved, roles, lastText, decide, orders };
}

test('an answer comes in tokens, and a repeated message is not answered again', async () => {
  const { asked, say, roles, lastText } = await openChat();
  const { result } = await say('Hello', { id: idOf(7) });
  assert.deepEqual(result.slice(0, 2), ['You', ' said']);
  assert.equal(await lastText(), result.join(''));
  assert.deepEqual(asked[0].messages.at(-1), { role: 'user', content: 'Hello' });
  assert.deepEqual((await say('Hello', { id: idOf(7) })).result, []);
  assert.deepEqual([await roles(), asked.length], ['user assistant', 1]);
});

test("each message counts against the day's budget, even if its turn breaks", async () => {
  const { app, say, asked } = await openChat(() => {
    throw new Error('The model is down.');
  });
  const key = `budget/${new Date(app.now).toISOString().slice(0, 10)}`;
  await app.put(key, 1_999);
  assert.equal((await say('Hello')).status, 'failed');
  assert.equal(await app.get(key), 2_000);
  const before = asked.length;
  assert.deepEqual([(await say('Hello')).result.statusCode, asked.length], [403, before]);
});

test('a harmless tool runs immediately, and so does the refusal of wrong arguments', async () => {
  const { say, roles, saved, lastText } = await openChat();
  await say('What does tea cost?');
  assert.equal(await roles(), 'user assistant tool assistant');
  assert.match(await lastText(), /tea 4 EUR/u);
  await say('Order 0 tea');
  assert.match(await lastText(), /Not done: The count/u);
  assert.equal((await saved()).approval, undefined);
});

test('an order waits for its approval, lets no message in, and is placed once', async () => {
  const { app, say, saved, roles, lastText, decide, orders } = await openChat();
  await say('Order 2 tea');
  const { run, question } = (await saved()).approval;
  assert.deepEqual([question, await orders()], ['Order 2 × tea for 8 EUR?', undefined]);
  assert.equal((await say('Hello?')).result.statusCode, 409);
  await app.run('turn', { chat: CHAT });
  assert.equal((await app.runs('approval')).length, 1);
  await Promise.all([decide(true, run), decide(true, run)]);
  assert.equal(await decide(true, run), 409);
  assert.deepEqual(await orders(), [{ item: 'tea', count: 2 }]);
  assert.equal(await roles(), 'user assistant tool assistant');
  assert.match(await lastText(), /Ordered 2 × tea/u);
});

test('each of two calls has its own approval, and an old answer does not count for the next', async () => {
  const { say, saved, roles, decide, orders } = await openChat();
  await say('Order 1 pot and 1 samovar');
  const { run } = (await saved()).approval;
  await decide(true);
  assert.equal(await decide(true, run), 409);
  await decide(false);
  assert.deepEqual(await orders(), [{ item: 'pot', count: 1 }]);
  assert.equal(await roles(), 'user assistant tool tool assistant');
});

test('a timeout and a cancellation order nothing, and free the conversation', async () => {
  const { app, say, saved, lastText, orders } = await openChat();
  await say('Order 1 pot');
  await app.advance(DAY);
  assert.match(await lastText(), /nobody has approved in time/u);
  await say('Order 1 pot');
  await app.cancel((await saved()).approval.run);
  assert.match(await lastText(), /cancelled/u);
  assert.equal(await orders(), undefined);
});

test('a conversation is busy during a turn, and holds up no other', async () => {
  let during = async () => {
    during = () => {};
    await assert.rejects(say('Second'), { code: 'too-many-runs' });
    assert.equal((await say('Elsewhere', { chat: OTHER })).status, 'succeeded');
  };
  const { asked, say, roles } = await openChat(async (chunks) => {
    await during();
    return chunks;
  });
  await say('First');
  assert.deepEqual([await roles(), asked.length], ['user assistant', 2]);
});

test('an answer that is interrupted saves nothing, and does not repeat an approved order', async () => {
  let isDown = true;
  const { app, say, saved, roles, decide, orders } = await openChat((chunks) =>
    isDown ? chunks.slice(0, 2) : chunks,
  );
  assert.equal((await say('Order 2 tea', { id: idOf(7) })).status, 'failed');
  assert.equal(await saved(), undefined);
  isDown = false;
  await say('Order 2 tea', { id: idOf(7) });
  isDown = true;
  await decide(true);
  assert.equal(await roles(), 'user assistant tool');
  isDown = false;
  await app.run('turn', { chat: CHAT });
  assert.deepEqual([await roles(), (await orders()).length], ['user assistant tool assistant', 1]);
});

test('an address reaches only its own conversation', async () => {
  const { app, asked, say, saved, decide, orders } = await openChat();
  await say('Order 2 tea');
  await say('Hello', { chat: OTHER });
  assert.doesNotMatch(JSON.stringify(asked[1].messages), /Order 2/u);
  assert.equal(await decide(true, (await saved()).approval.run, OTHER), 409);
  assert.equal(await orders(), undefined);
  assert.deepEqual((await app.run('follow', { chat: OTHER })).watched, [`chats/${OTHER}`]);
  for (const name of ['page', 'follow', 'turn'])
    assert.equal((await app.run(name, { chat: `../${CHAT}` })).result.statusCode, 404);
});

test('a message without text or an id is refused', async () => {
  const { asked, say } = await openChat();
  for (const [text, id] of [[' '], [7], ['a'.repeat(4_001)], ['Hello', null]])
    assert.equal((await say(text, { id })).result.statusCode, 400);
  assert.deepEqual(asked, []);
});
