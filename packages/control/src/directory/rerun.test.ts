// A failed run's trace, as its retry reads it.
import { listOfRequests } from '@stormglass/runtime';
import { expect, test } from 'vitest';
import { requestsOf } from '../effects/requests.ts';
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

// The trace has no event of a `cloud.commit()` that was not confirmed, or whose server was lost.
test.each([
  [{ hasCommitted: true }, false],
  [{}, true],
])(
  'after a failure with %j, a handler and the effects both say mayRepeat: %s',
  (flags, mayRepeat) => {
    const output = [JSON.stringify({ type: 'unavailable', ...flags })];
    const run = {
      id: 'r',
      status: 'failed',
      attempts: 1,
      program: { kind: 'dag' },
      outputField: 'error',
      output,
    };
    const sent = {
      node: 'pay',
      attempt: 1,
      method: 'POST',
      url: 'https://pay.example/',
      status: 200,
    };
    const events = [
      { kind: 'fetch.finished', ...sent, delivery: 'acted', idempotencyKey: '' },
      { kind: 'invocation.finished', status: 'failed' },
    ];
    expect({
      handler: JSON.parse(listOfRequests(pastRunOf(run, events).requestLog, 'r')),
      effects: requestsOf([{ run, events }], [], () => false),
    }).toMatchObject({ handler: [{ mayRepeat }], effects: [{ mayRepeat }] });
  },
);
