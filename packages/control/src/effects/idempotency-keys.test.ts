import { expect, test } from 'vitest';
import { keyJudgeOf } from './idempotency-keys.ts';
import type { TracedRun } from './traced-run.ts';

/** A *For each* with *Only new items* has sent this key for the item whose claim is `CLAIM`. */
const KEY = 'ba37eeb8376b6a2575773c7f3318f638-post-rows';
const CLAIM = 'seen:items-wbj4n1:o4';

function verdictOf(status: 'succeeded' | 'failed', written: string, key = KEY) {
  const traced = {
    run: { id: 'run1', status, arguments: '{"amount": 376}' },
    program: { dag: { nodes: [{ id: 'post-rows' }] }, functions: [] },
    events: [{ kind: 'cache.write', key: written, attempt: 1 }],
  } as unknown as TracedRun;
  return keyJudgeOf([traced])([{ key, invocation: 'run1', call: 'run1 1.1 item 1' }]);
}

test('the digest of a key that the run has committed is a constant idempotency key', () => {
  expect(verdictOf('succeeded', CLAIM)).toBe('constant');
});

test('a digest proves nothing if its source is unknown or not committed, or a time follows it', () => {
  expect(verdictOf('succeeded', 'seen:items-wbj4n1:o5')).toBe('unproven');
  expect(verdictOf('failed', CLAIM)).toBe('unproven');
  expect(verdictOf('succeeded', CLAIM, `${KEY}-1799082895752`)).toBe('unproven');
});
