// The limits of a space, with bodies so large that a thread reads them.
import { expect, test } from 'vitest';
import { makeTestClass } from '../testkit/test-class.ts';

const ONE = { source: 'export default () => 1' };

test('functions and bodies past the limit are refused, and the oldest versions are dropped', async () => {
  await using room = await makeTestClass();
  const { owner, join } = room;
  const { send } = await join('edit', 'Ann');
  for (let count = 0; count < 50; count += 1) await send('PUT', `/functions/f${count}`, ONE);
  expect((await send('PUT', '/functions/more', ONE)).json()).toMatchObject({
    status: 429,
    limit: 'functions',
    detail: expect.stringMatching(
      /^Your space is full: 50 functions\. Delete some\. If you need them all, ask .+\.$/u,
    ),
  });
  const padded = (length: number) => ({ source: `${ONE.source} // ${'x'.repeat(length)}` });
  expect((await send('PUT', '/functions/f0', padded(300_000))).json().limit).toBe('body');
  expect((await owner.send('PUT', '/spaces/main/functions/f0', padded(300_000))).statusCode).toBe(
    201,
  );
  for (let version = 2; version <= 15; version += 1) {
    const saved = await send('PUT', '/functions/f0', padded(200_000));
    expect(saved.json()).toMatchObject({ version, timeoutMs: 2_000, memoryMb: 32 });
  }
  expect((await send('GET', '/functions/f0/versions/2')).statusCode).toBe(404);
  expect((await send('GET', '/functions/f0/versions/14')).statusCode).toBe(200);
  for (let number = 49; number < 151; number += 1)
    await send('PATCH', `/functions/f${number}`, { name: `f${number + 1}` });
  expect((await send('GET', '/functions/f49')).statusCode).toBe(404);
  expect((await send('GET', '/functions/f60')).json().name).toBe('f151');
});
