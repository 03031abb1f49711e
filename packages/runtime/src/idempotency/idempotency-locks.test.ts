import { succeed } from '@stormglass/core';
import { expect, test } from 'vitest';
import { IdempotencyLocks } from './idempotency-locks.ts';

const identity = { key: 'k', digests: new Map() };
const lost = { invocation: 'here', failure: { type: 'unavailable', detail: 'It was lost.' } };

test.each([
  ['another try has succeeded', { identity, answer: { invocation: 'elsewhere' } }, 'elsewhere'],
  ['nothing is recorded', undefined, 'here'],
])('a repeat that has waited for a lost try, when %s', async (_, meanwhile, expected) => {
  const records = [undefined, meanwhile];
  const locks = new IdempotencyLocks(async () => records.shift());
  const ran: string[] = [];
  const send = (id: string) =>
    locks.runOnce(identity, id, {
      run: async () => (ran.push(id), succeed(id)),
      replay: ({ invocation }) => invocation,
    });
  await send('here');
  const repeat = send('repeat');
  locks.release('k', lost);
  expect([await repeat, ran]).toEqual([succeed(expected), ['here']]);
});
