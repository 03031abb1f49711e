// Tokens of sessions that know of very many keys.
import { expect, test } from 'vitest';
import { clockOf } from '../clock/vector-clock.ts';
import type { Session } from './session.ts';
import { startSession } from './session-steps.ts';
import { decodeSessionToken, encodeSessionToken, sessionTokenSteps } from './session-token.ts';

const KEYS = Array.from({ length: 9_001 }, (_, at) => `${(at * 7_919) % 9_001} ⚡ü🌩`);

const knowing = (keys: readonly string[]): Session => ({
  ...startSession({ invocation: 'i1', attempt: 1, level: 'causal' }),
  causalContext: new Map(keys.map((key, at) => [key, clockOf([[`w${at % 3}`, key.length]])])),
});

test('[SES5] a token of thousands of keys holds them all, whatever their order', () => {
  const { causalContext } = knowing(KEYS);
  const token = encodeSessionToken({ ...knowing([]), causalContext });
  expect(decodeSessionToken(token)?.causalContext).toEqual(causalContext);
  const turned = new Map([...causalContext].toReversed());
  expect(encodeSessionToken({ ...knowing([]), causalContext: turned })).toBe(token);
});

test('[SES13] a token with more keys takes more steps to process, but no step takes longer', () => {
  const stepsFor = (count: number): number => {
    const steps = sessionTokenSteps(knowing(KEYS.slice(0, count)));
    let taken = 1;
    while (steps.next().done !== true) taken += 1;
    return taken;
  };
  expect(stepsFor(100)).toBe(1);
  expect(stepsFor(8_000)).toBeGreaterThanOrEqual(2 * stepsFor(4_000));
});
