import { expect, test } from 'vitest';
import { ATTEMPTS_MAX, checkRestarts } from './check-restarts.ts';

const attemptsOf = (invocation, length) =>
  Array.from({ length }, (_, n) => ({ kind: 'attempt', invocation, attempt: n + 1 }));

test('[LIV4] a run may restart often, but not in a tight loop', () => {
  const many = [...attemptsOf('a', ATTEMPTS_MAX), ...attemptsOf('b', ATTEMPTS_MAX)];
  expect(checkRestarts(many)).toEqual([]);
  expect(checkRestarts(attemptsOf('a', ATTEMPTS_MAX + 5))).toEqual([
    { kind: 'restart-loop', sentence: `a has made ${ATTEMPTS_MAX + 5} attempts` },
  ]);
});
