import type { RecordOf } from '@stormglass/contract';
import { expect, test } from 'vitest';
import type { DatedEvent } from '../backend/backend.ts';
import { happeningsOf, happeningText, labelsOf, lanesOf, lanesText, newsOf } from './happenings.ts';

const event = (
  seconds: number,
  change: RecordOf<'cluster.changed'>['change'],
  machine: string,
  id = machine,
): DatedEvent => ({
  id: `${seconds} ${id}`,
  atMs: seconds * 1_000,
  record: { seq: 1, at: 0, kind: 'cluster.changed', change, id, machine },
});

const period = { fromMs: 0, toMs: 100_000 };
const happenings = happeningsOf([
  event(5, 'worker-joined', 'm1', 'w1'),
  event(20, 'machine-lost', 'm2'),
  event(20, 'controller-moved', 'm1', 'controller'),
  event(20, 'storage-moved', 'm1', 's1'),
  event(21, 'storage-moved', 'm1', 's2'),
  event(60, 'machine-joined', 'm2'),
  event(61, 'storage-moved', 'm2', 's1'),
  event(90, 'compacted', 'm1', 'cluster'),
]);
const lanes = lanesOf(happenings, ['m10', 'm1', 'm2'], period);

test('the nodes that reach a machine together are one move', () => {
  expect(happenings.map(happeningText)).toEqual([
    'm2 was lost',
    'm1 became the controller',
    'm1 took 2 storage nodes',
    'm2 joined',
    'm2 took 1 storage node',
    'The store was compacted',
  ]);
  expect(newsOf(happenings.slice(0, 3))).toBe('m2 was lost, and 2 storage nodes moved');
  expect(newsOf(happenings)).toBe('m2 joined, and 1 storage node moved');
});

test('a lane is interrupted while its machine is away, and a compaction is on the others', () => {
  const lost = happeningsOf([event(20, 'machine-lost', 'm2'), event(30, 'compacted', 'm1')]);
  expect(lanesText(lanesOf(lost, ['m1'], period))).toBe('m1 was compacted. m2 was lost.');
  expect(lanes.map(({ machine }) => machine)).toEqual(['m1', 'm2', 'm10']);
  expect(lanes[0]!.lives).toEqual([period]);
  expect(lanes[1]!.lives).toEqual([
    { fromMs: 0, toMs: 20_000 },
    { fromMs: 60_000, toMs: 100_000 },
  ]);
  expect(lanesText(lanes.slice(1))).toBe(
    'm2 was lost, joined, took 1 storage node, was compacted. m10 was compacted.',
  );
});

test('labels give way to newer ones where there is no room', () => {
  const texts = (right: number) =>
    labelsOf(lanes[1]!, { ...period, left: 0, right }).map(({ text }) => text);
  expect(texts(1_000)).toEqual(['was compacted', 'joined, took 1 storage node', 'was lost']);
  expect(texts(150)).toEqual(['was compacted']);
});

test('the words of a return do not stand over the mark of the leaving', () => {
  const back = happeningsOf([
    event(85, 'machine-left', 'm1'),
    event(99, 'machine-joined', 'm1'),
    event(99, 'storage-moved', 'm1', 's1'),
  ]);
  const labels = labelsOf(lanesOf(back, ['m1'], period)[0]!, { ...period, left: 0, right: 1_000 });
  expect(labels.map(({ text }) => text)).toEqual(['joined', 'left']);
});
