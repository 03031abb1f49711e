import { expect, test } from 'vitest';
import { oneAtATime } from './one-at-a-time.ts';

test('a task waits for the one before it, and runs although that one fails', async () => {
  const inTurn = oneAtATime();
  const first = Promise.withResolvers();
  const started: string[] = [];
  const results = Promise.allSettled([
    inTurn(() => {
      started.push('first');
      return first.promise;
    }),
    inTurn(() => started.push('second')),
  ]);
  await oneAtATime()(() => started.push('of another lock'));
  expect(started).toEqual(['first', 'of another lock']);
  first.reject('no');
  expect(await results).toMatchObject([{ reason: 'no' }, { value: 3 }]);
});
