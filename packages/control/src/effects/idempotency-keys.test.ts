import { expect, test } from 'vitest';
import { keyJudgeOf } from './idempotency-keys.ts';
import type { TracedRun } from './traced-run.ts';

/** A *For each* with *Only new items* has sent this key for the item whose claim is `CLAIM`. */
const KEY = 'ba37eeb8376b6a2575773c7f3318f638-post-rows';
const CLAIM = 'seen:items-wbj4n1:o4';

function verdictOf(
  status: 'succeeded' | 'failed',
  written: string,
  key = KEY,
  writer = 'blockList2',
) {
  const traced = {
    run: { id: 'run1', status, arguments: '{"amount": 376}' },
    program: {
      dag: {
        nodes: [
          { id: 'all', arguments: { form: { row: [{ id: 'post-rows' }, { id: 'post-v20' }] } } },
        ],
      },
      functions: [],
    },
    events: [
      { kind: 'function.started', node: 'list', function: writer, attempt: 1 },
      { kind: 'cache.write', node: 'list', key: written, attempt: 1 },
    ],
  } as unknown as TracedRun;
  return keyJudgeOf([traced])([{ key, invocation: 'run1', call: 'run1 1.1 item 1' }]);
}

test('the digest of an item’s claim is a constant idempotency key, also in a failed run', () => {
  expect(verdictOf('failed', CLAIM)).toBe('constant');
  expect(verdictOf('failed', CLAIM, KEY.replace('rows', 'v20'))).toBe('constant');
  expect(verdictOf('succeeded', CLAIM)).toBe('constant');
});

test('a digest is not a constant key if its source is unknown or not a claim, or if a time follows it', () => {
  expect(verdictOf('succeeded', 'seen:items-wbj4n1:o5')).toBe('unproven');
  expect(verdictOf('failed', CLAIM, KEY, 'drawKey')).toBe('unproven');
  expect(verdictOf('failed', CLAIM, KEY.replace('rows', 'v21'))).toBe('unproven');
  expect(verdictOf('succeeded', CLAIM, `${KEY}-1799082895752`)).toBe('unproven');
});
