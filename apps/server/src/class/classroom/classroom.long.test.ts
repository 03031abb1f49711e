// The parts of a class that wait for the server's timers.
import { once } from 'node:events';
import { isDeepStrictEqual } from 'node:util';
import { afterEach, expect, test, vi } from 'vitest';
import { STREAMS_PER_PERSON_MAX } from '../../api/live/stream-limits.ts';
import { makeTestClass } from '../../testkit/test-class.ts';
import { AWAY_AFTER_MS } from './lead-register.ts';

const atStep = (step: number) => ({ lesson: { id: 'a-cache-hit', step } });

afterEach(() => vi.useRealTimers());

test('a follower whose socket is full skips to the newest place', async () => {
  await using room = await makeTestClass();
  const tern = await room.join('follow');
  const connected = once(room.app.server, 'connection');
  const [slow, quick] = [await tern.follow(), await tern.follow()];
  const [serverSide] = await connected;
  serverSide.cork();
  for (const step of [1, 2, 3, 4]) {
    await room.owner.send('PUT', '/lead', atStep(step));
    await quick.until('lead', ({ at }) => isDeepStrictEqual(at, atStep(step)));
  }
  serverSide.uncork();
  await slow.until('lead', ({ at }) => isDeepStrictEqual(at, atStep(4)));
  expect(slow.all('lead').map(({ at }) => at)).toEqual([atStep(1), atStep(4)]);
});

test('a silent presenter is away after ten seconds, and back with the next sign of life', async () => {
  await using room = await makeTestClass();
  const eva = await room.owner.follow({ autoPong: false });
  const status = async () => (await room.owner.json('GET', '/lead'))['status'];
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  await eva.send({ type: 'lead', at: atStep(1) });
  vi.advanceTimersByTime(AWAY_AFTER_MS - 1);
  expect(await status()).toBe('leading');
  vi.advanceTimersByTime(1);
  expect(await status()).toBe('away');
  await once(eva.socket, 'ping');
  eva.socket.pong();
  await eva.send();
  expect(await status()).toBe('leading');
  await room.owner.send('DELETE', '/lead');
  expect(await status()).toBe('over');
  await room.invite('follow');
  expect(await status()).toBe('none');
});

test('people count once however many tabs they have, and too many tabs end the oldest', async () => {
  await using room = await makeTestClass();
  const [tern, gull] = [await room.join('follow'), await room.join('follow')];
  const [eva, oldest, aside] = [
    await room.owner.follow(),
    await tern.follow(),
    await gull.follow(),
  ];
  await Promise.all(Array.from({ length: STREAMS_PER_PERSON_MAX }, () => tern.follow()));
  await oldest.closed;
  await aside.send({ type: 'here', status: 'aside', step: 3 });
  await eva.until('people', (people) => people.here === 2 && people.aside === 1);
  expect(await room.owner.json('GET', '/people')).toMatchObject([
    { status: 'with' },
    { status: 'aside', step: 3 },
  ]);
  aside.socket.close();
  await eva.until('people', (people) => people.here === 1 && people.aside === 0);
  expect(await room.owner.json('GET', '/people')).toMatchObject([{}, { status: 'away' }]);
});

test('a flood of frames is read slowly', async () => {
  await using room = await makeTestClass();
  const stream = await (await room.join('follow')).follow();
  const startedMs = performance.now();
  for (let frames = 0; frames < 150; frames += 1) await stream.send();
  expect(performance.now() - startedMs).toBeGreaterThan(700);
});
