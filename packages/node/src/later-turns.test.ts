import { expect, test } from 'vitest';
import { inLaterTurn } from './later-turns.ts';

function compute(ms) {
  for (const end = performance.now() + ms; performance.now() < end;);
}

test('long steps leave the event loop to others after each one', async () => {
  const seen: string[] = [];
  const done = Promise.withResolvers<void>();
  for (const name of ['a', 'b', 'c']) {
    inLaterTurn(() => {
      compute(5);
      seen.push(name);
      setImmediate(() => {
        seen.push('loop');
        if (name === 'c') done.resolve();
      });
    });
  }
  await done.promise;
  expect(seen).toEqual(['a', 'loop', 'b', 'loop', 'c', 'loop']);
});

test('two pieces of long work take turns', async () => {
  const seen: string[] = [];
  const work = async (name) => {
    for (let step = 0; step < 3; step += 1) {
      await new Promise<void>((resolve) => void inLaterTurn(resolve));
      compute(5);
      seen.push(name);
    }
  };
  await Promise.all([work('a'), work('b')]);
  expect(seen.join('')).toBe('ababab');
});

test('cancelling removes one of two equal steps', async () => {
  let runs = 0;
  const count = () => void (runs += 1);
  const cancel = inLaterTurn(count);
  inLaterTurn(count);
  cancel();
  await new Promise<void>((resolve) => void inLaterTurn(resolve));
  expect(runs).toBe(1);
});
