import { expect, test } from 'vitest';
import { markOf } from './wall-rows.ts';

test('a search that ran out of time does not mark its solution as wrong', () => {
  const reason = 'Stopped after 20 seconds.';
  expect(markOf({ status: 'failed', reason })).toBe('skipped');
  expect(markOf({ status: 'done', grade: { verdict: 'unreadable', reason } })).toBe('skipped');
  expect(markOf({ status: 'done', grade: { verdict: 'not-allowed', fixed: [], reason } })).toBe(
    'failed',
  );
});
