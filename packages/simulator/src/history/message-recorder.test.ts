// The recorder pairs a cache's answers with the requests of traced runs.
import { expect, test } from 'vitest';
import { MessageRecorder } from './message-recorder.ts';

test('the answer to an untraced request is not taken for that to a crashed request of its number', () => {
  const recorded = [];
  const recorder = new MessageRecorder(
    (entry) => recorded.push(entry.key),
    () => 0,
  );
  const from = 'executor/w1/e1';
  const ask = (key, trace) =>
    recorder.onDelivery('cache/w1', {
      type: 'cache.get',
      from,
      request: 1,
      keys: [key],
      session: {},
      trace,
    });
  const answer = () =>
    recorder.onDelivery(from, {
      type: 'cache.get-result',
      request: 1,
      found: ['absent'],
      session: { writes: new Map() },
    });
  ask('answered', true);
  answer();
  ask('crashed', true);
  ask('untraced', false);
  answer();
  expect(recorded).toEqual(['answered']);
});
