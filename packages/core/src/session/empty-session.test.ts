import { expect, test } from 'vitest';
import { recordOwnRead, startSession } from './session-steps.ts';
import { emptySession, isEmptySession } from './session.ts';

test('an attempt without a token has an empty session, whose shared maps no step changes', () => {
  const first = startSession({ invocation: 'i', attempt: 1, level: 'causal' });
  expect(isEmptySession(first)).toBe(true);
  expect(isEmptySession(recordOwnRead(first, 'k'))).toBe(false);
  expect(first).toEqual(emptySession('i', 1, 'causal'));
  expect(emptySession('i', 2, 'causal').inheritedContext.size).toBe(0);
});

test('a continued session is not empty', () => {
  const clocks = new Map([['k', new Map([['w', 1]])]]);
  const token = { causalContext: clocks, seen: new Map() };
  const session = startSession({ invocation: 'i', attempt: 1, level: 'lww', token });
  expect(isEmptySession(session)).toBe(false);
});
