import { isMarkOfRepeat } from '@stormglass/runtime';
import { assert, expect, test } from 'vitest';
import { acceptedInvocation, concern } from './accepted-records.ts';

test('the saved answer of a run is migrated before it is validated', () => {
  const run = { id: 'i', target: { kind: 'function', name: 'f' }, startedAtMs: 1 };
  const answer = {
    ...{ invocation: 'i', consistency: 'lww', attempts: 1, durationUs: 1 },
    ...{ results: new Map(), sessionToken: '', repeatedRequest: { host: 'bank', node: 'f' } },
  };
  const parsed = acceptedInvocation.parse({ ...run, consistency: 'lww', answer });
  expect(parsed.answer?.marks).toMatchObject([{ host: 'bank', node: 'f' }]);
});

test('a stored concern without cases counts as a repeat, so the history keeps its run', () => {
  const cause = 'The service at bank may not have acted exactly once.';
  const parsed = concern.parse({ type: 'repeated-request', node: 'f', message: cause, cause });
  assert(parsed.type === 'repeated-request');
  expect([parsed.host, isMarkOfRepeat(parsed)]).toEqual(['bank', true]);
});
