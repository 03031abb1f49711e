import { expect, test } from 'vitest';
import type { EventRecord } from '../events/runtime-event.ts';
import { waitedUsAt } from './folded-waits.ts';
import { timelineOf } from './timeline.ts';

const invocation = 'i1';
const start = {
  kind: 'invocation.started',
  invocation,
  attempt: 1,
  dag: 'd',
  dagVersion: 1,
  consistency: 'lww',
  schedule: {},
} as const;
const events: EventRecord[] = [
  { ...start, seq: 1, at: 0 },
  { kind: 'invocation.suspended', invocation, waits: [], seq: 2, at: 10 },
  { kind: 'invocation.resumed', invocation, segment: 2, node: 'a', by: 'link', seq: 3, at: 1_010 },
  { ...start, segment: 2, seq: 4, at: 1_015 },
];

test('a checkpoint and a resume are steps that follow each other, and the time between them is folded', () => {
  const { steps, waits } = timelineOf({ invocation, events });
  expect(steps.map(([{ causes }]) => causes.map(({ record }) => record.seq))).toEqual([
    [],
    [1],
    [2],
    [2, 3],
  ]);
  expect(events.map(({ at }) => at - waitedUsAt(waits, at))).toEqual([0, 10, 10, 15]);
});
