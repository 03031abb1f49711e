// The rules of the runs that queue at hot keys, on histories written by hand.
import { EMPTY_CLOCK, NO_DEPENDENCIES, registerOf } from '@stormglass/core';
import { expect, test } from 'vitest';
import { appendLabel, HAS_READ } from '../workload/with-hot-queues.ts';
import { checkHotQueues } from './check-hot-queues.ts';

const invocation = 'run';
const step = {
  do: 'invoke',
  invocation,
  dag: appendLabel.name,
  arguments: new Map([[appendLabel.name, new Map([['keys', { value: ['x', 'y'] }]])]]),
};
const held = (key, labels) => ({
  kind: 'held',
  place: 'storage',
  key,
  capsule: registerOf({
    writer: 'w1.1',
    timestamp: 1,
    context: EMPTY_CLOCK,
    dependencies: NO_DEPENDENCIES,
    value: JSON.stringify(labels),
  }),
});
const brokenIn = (entries, x, y = x) =>
  checkHotQueues([...entries, held('x', x), held('y', y)], { clients: [[step]] }, () => {}).map(
    ({ kind }) => kind,
  );

const output = `${HAS_READ}other.1,other.1;`;

test.each([
  { kind: 'answer', invocation, results: [[appendLabel.name, output]] },
  { kind: 'waited', invocation, failure: { detail: output } },
  { kind: 'outbound', invocation, url: `https://example.com/${output}` },
])('[HOT1] what leaves a run tells only of writes that are kept: $kind', (entry) => {
  expect(brokenIn([entry], ['other.1', 'run.1'])).toEqual([]);
  expect(brokenIn([entry], ['other.2', 'run.1'])).toEqual(['left-early']);
});

test('[HOT2] a run is in all its keys once, or in none, as its client was told', () => {
  const answer = { kind: 'answer', invocation, results: [] };
  const failure = { ...answer, failure: 'storage-full' };
  expect([brokenIn([answer], ['run.2']), brokenIn([failure], []), brokenIn([], [])]).toEqual([
    [],
    [],
    [],
  ]);
  expect(brokenIn([answer], [])).toEqual(['not-once']);
  expect(brokenIn([answer], ['run.1', 'run.2'])).toEqual(['not-once']);
  expect(brokenIn([failure], ['run.1'])).toEqual(['not-once']);
  expect(brokenIn([], ['run.1'], [])).toEqual(['not-once']);
});
