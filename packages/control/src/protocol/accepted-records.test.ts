import { expect, test } from 'vitest';
import { acceptedInvocation } from './accepted-records.ts';

test('the saved answer of a run is migrated before it is validated', () => {
  const run = { id: 'i', target: { kind: 'function', name: 'f' }, startedAtMs: 1 };
  const answer = {
    ...{ invocation: 'i', consistency: 'lww', attempts: 1, durationUs: 1 },
    ...{ results: new Map(), sessionToken: '', repeatedRequest: { host: 'bank', node: 'f' } },
  };
  const parsed = acceptedInvocation.parse({ ...run, consistency: 'lww', answer });
  expect(parsed.answer?.marks).toMatchObject([{ host: 'bank', node: 'f' }]);
});
