import { expect, test } from 'vitest';
import { Limiter, oneAtATime } from './limiter.ts';

test('a task waits for the task before it, and runs even if that task fails', async () => {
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

/** `entered` returns the names of the users that have been given a slot so far, in order. */
function usersOf(limiter: Limiter) {
  const names: string[] = [];
  return {
    enter: (name: string, ...entry: Parameters<Limiter['enter']>) => {
      Promise.resolve(limiter.enter(...entry)).then(
        () => names.push(name),
        (reason) => names.push(`${name} ${reason}`),
      );
    },
    entered: () => Promise.resolve().then(() => names.join(', ')),
  };
}

test('each key has its own slots, which are granted in the order of the requests', async () => {
  const limiter = new Limiter(2);
  const { enter, entered } = usersOf(limiter);
  for (const name of ['a1', 'a2', 'a3', 'a4', 'b1']) enter(name, name[0]);
  expect(await entered()).toBe('a1, a2, b1');
  limiter.leave('b');
  limiter.leave('a');
  expect(await entered()).toBe('a1, a2, b1, a3');
  expect([limiter.isBusy('a'), limiter.isBusy('b')]).toEqual([true, false]);
});

test('an exclusive user runs alone, and no later user overtakes it', async () => {
  const limiter = new Limiter(Infinity);
  const { enter, entered } = usersOf(limiter);
  for (const name of ['r1', 'r2', 'w', 'r3', 'r4']) enter(name, 'k', { isExclusive: name === 'w' });
  for (const names of ['r1, r2', 'r1, r2', 'r1, r2, w', 'r1, r2, w, r3, r4', 'r1, r2, w, r3, r4']) {
    expect(await entered()).toBe(names);
    limiter.leave('k');
  }
  expect(limiter.isBusy('k')).toBe(false);
});

test('an aborted wait holds no slot and delays nobody, and a late abort changes nothing', async () => {
  const limiter = new Limiter(2);
  const { enter, entered } = usersOf(limiter);
  const [early, late] = [new AbortController(), new AbortController()];
  enter('a', 'k');
  enter('b', 'k', { isExclusive: true, signal: early.signal });
  enter('c', 'k', { signal: late.signal });
  enter('d', 'k');
  early.abort('gave up');
  enter('e', 'other', { signal: early.signal });
  late.abort();
  limiter.leave('k');
  expect(await entered()).toBe('a, b gave up, c, e gave up, d');
  expect(limiter.isBusy('other')).toBe(false);
});
