// A failed run's trace, as its retry reads it.
import { expect, test } from 'vitest';
import { pastRunOf } from './rerun.ts';

test('an end that a new controller tells again does not hide the keyed requests', () => {
  const run = { id: 'r', status: 'failed', attempts: 1, program: { kind: 'dag' }, output: [] };
  const end = { kind: 'invocation.finished', status: 'failed' };
  const keyedRequests = '{"requests":[]}';
  expect(pastRunOf(run, [{ ...end, keyedRequests }, end])).toMatchObject({ keyedRequests });
});
