import { expect, test } from 'vitest';
import { repeat } from './repeat.ts';

function scopeOf(onPause = (wake: () => void) => queueMicrotask(wake)) {
  const term = new AbortController();
  const pauses: number[] = [];
  const timers = {
    after: (delayMs: number, wake: () => void) => {
      pauses.push(delayMs);
      onPause(wake);
      return () => undefined;
    },
  };
  return { term, pauses, scope: { timers, signal: term.signal } };
}

test('an attempt is repeated after a pause until it returns a value, which may be `null`', async () => {
  const { scope, pauses } = scopeOf();
  const results = [undefined, undefined, null];
  const pauseMs = (failures: number) => failures * 10;
  expect(await repeat(scope, () => results.shift(), pauseMs)).toBeNull();
  expect(pauses).toEqual([10, 20]);
});

test('the end of the scope cuts a pause short, and nothing is attempted afterwards', async () => {
  const { scope, term } = scopeOf(() => queueMicrotask(() => term.abort()));
  let attempts = 0;
  const attempt = () => void (attempts += 1);
  expect(await repeat(scope, attempt)).toBeUndefined();
  expect(await repeat(scope, attempt)).toBeUndefined();
  expect(attempts).toBe(1);
});
