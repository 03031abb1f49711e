/** Following a class over HTTP alone. */
import { classPoll } from '@stormglass/contract';
import { afterEach, expect, test, vi } from 'vitest';
import { makeTestClass } from '../../testkit/test-class.ts';
import { POLL_SILENCE_MS, POLL_WAIT_MS } from './class-polls.ts';
import { FRAME_INTERVAL_MS } from './class-stream.ts';

type Room = Awaited<ReturnType<typeof makeTestClass>>;

const at = { lesson: { id: 'a-cache-hit', step: 2 } };
const poll = async ({ json }: Room['owner'], body = {}) =>
  classPoll.parse(await json('POST', '/class/poll', body));

/**
 * Resolves once the server holds the request, which shows in the step that it reports. Stops the clock, so
 * that no poll ends merely because it has waited long enough.
 */
async function startWaiting(room: Room, person: Room['owner'], step: number) {
  if (!vi.isFakeTimers()) vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const { number } = await poll(person);
  const answer = poll(person, { after: number, step });
  await expect.poll(() => room.owner.json('GET', '/people')).toMatchObject([{ step }]);
  return { number, answer };
}

afterEach(() => vi.useRealTimers());

test('a waiting poll gets the next place, question, name and the end of the class', async () => {
  await using room = await makeTestClass();
  const tern = await room.join('follow');
  const changes = [
    ['PUT', '/lead', at, { lead: { status: 'leading', at }, people: { here: 1 } }],
    ['POST', '/questions', { text: 'Which?', answers: ['a', 'b'] }, { question: { answered: 0 } }],
    ['PATCH', `/people/${tern.person}`, { name: 'Gull' }, { me: { name: 'Gull' } }],
    ['DELETE', '/class', undefined, { lead: { status: 'over' } }],
  ] as const;
  for (const [step, [method, path, body, expected]] of changes.entries()) {
    const { answer } = await startWaiting(room, tern, step);
    await room.owner.send(method, path, body);
    vi.advanceTimersByTime(FRAME_INTERVAL_MS);
    expect(await answer).toMatchObject(expected);
  }
  expect(await tern.json('POST', '/class/poll', {})).toMatchObject({ status: 401 });
});

test('a poll shows a follower the own vote, and no counts before they are shown', async () => {
  await using room = await makeTestClass();
  const tern = await room.join('follow');
  const { id } = await room.owner.json('POST', '/questions', { text: '?', answers: ['a', 'b'] });
  await tern.send('PUT', `/questions/${String(id)}/mine`, { answer: 1 });
  await room.owner.send('PATCH', `/questions/${String(id)}`, { status: 'closed' });
  const { question } = await poll(tern);
  expect([question?.mine, question?.counts]).toEqual([1, undefined]);
  expect((await poll(room.owner)).question?.counts).toEqual([0, 1]);
});

test('a poll ends after five seconds, and a page that stops polling is away', async () => {
  await using room = await makeTestClass();
  const tern = await room.join('follow');
  const { number, answer } = await startWaiting(room, tern, 1);
  vi.advanceTimersByTime(POLL_WAIT_MS);
  expect(await answer).toMatchObject({ number });
  expect(await room.owner.json('GET', '/people')).toMatchObject([{ status: 'with' }]);
  vi.advanceTimersByTime(POLL_SILENCE_MS);
  expect(await room.owner.json('GET', '/people')).toMatchObject([{ status: 'away' }]);
});

test('a page has one waiting poll, and a number from a lost time does not wait', async () => {
  await using room = await makeTestClass();
  const tern = await room.join('follow');
  const { number, answer } = await startWaiting(room, tern, 1);
  expect(await poll(tern, { after: number + 100 })).toMatchObject({ number });
  expect(await answer).toMatchObject({ number });
});
