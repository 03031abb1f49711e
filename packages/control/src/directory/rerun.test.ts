// A failed run's trace, as its retry reads it.
import { expect, test } from 'vitest';
import { pastRunOf } from './rerun.ts';

test('a last event that a new controller emits again does not hide the keyed requests', () => {
  const run = { id: 'r', status: 'failed', attempts: 1, program: { kind: 'dag' }, output: [] };
  const end = { kind: 'invocation.finished', status: 'failed' };
  const shown = { call: 'pay', method: 'POST', url: '', idempotencyKey: '', host: '', digest: '' };
  const endWith = (...keys) => {
    const requests = keys.map((key) => ({ ...shown, key, hasCallKey: true, outcome: 'unknown' }));
    return { ...end, keyedRequests: JSON.stringify({ requests }) };
  };
  const keysAfter = (...events) =>
    new Set(JSON.parse(pastRunOf(run, events).keyedRequests).requests.map(({ key }) => key));
  expect(keysAfter(endWith('a'), end)).toEqual(new Set(['a']));
  expect(keysAfter(endWith('a', 'b'), endWith('a'))).toEqual(new Set(['a', 'b']));
});
