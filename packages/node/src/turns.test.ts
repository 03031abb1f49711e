import { expect, test } from 'vitest';
import { inLaterTurn, turns } from './turns.ts';

// No fixed time would do: a slice is longer after the loop has been slow, as on a busy machine.
function useUpTheSlice() {
  while (!turns.isSliceOver());
}

test('long steps leave the event loop to others after each one', async () => {
  const seen: string[] = [];
  const done = Promise.withResolvers<void>();
  for (const name of ['a', 'b', 'c']) {
    inLaterTurn(() => {
      useUpTheSlice();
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
      await new Promise<void>((resolve) => inLaterTurn(resolve));
      useUpTheSlice();
      seen.push(name);
    }
  };
  await Promise.all([work('a'), work('b')]);
  expect(seen.join('')).toBe('ababab');
});

test('a step that is queued twice runs twice', async () => {
  let runs = 0;
  const count = () => void (runs += 1);
  inLaterTurn(count);
  inLaterTurn(count);
  await new Promise<void>((resolve) => inLaterTurn(resolve));
  expect(runs).toBe(2);
});
