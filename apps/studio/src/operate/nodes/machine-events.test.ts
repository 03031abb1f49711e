import type { ClusterChange, Outage } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { outageHeadline, periodAround, takeOverText } from '../dashboard/outages.ts';
import {
  machineEventsOf,
  machineEventText,
  lanesOf,
  lanesText,
  latestChangeText,
  recentOutageOf,
} from './machine-events.ts';
import { barsOf, labelsOf, marksOf } from './lane-layout.ts';

const timeOf = (seconds: number): string => new Date(seconds * 1_000).toISOString();
const change = (seconds: number, what: string, machine: string, id = machine): ClusterChange => ({
  at: timeOf(seconds),
  change: what,
  id,
  machine,
});

const period = { fromMs: 0, toMs: 100_000 };
const axis = { ...period, left: 0, right: 1_000 };
const events = machineEventsOf([
  change(5, 'of-a-later-release', 'm1'),
  change(20, 'machine-lost', 'm2'),
  change(20, 'controller-moved', 'm1', 'controller'),
  change(20, 'storage-moved', 'm1', 's1'),
  change(21, 'storage-moved', 'm1', 's2'),
  change(60, 'machine-joined', 'm2'),
  change(60, 'storage-moved', 'm2', 's1'),
  change(90, 'compacted', 'm1', 'cluster'),
]);
const silent: Outage = {
  ...{ machine: 'm2', silentAt: timeOf(12), wasController: true },
  ...{ waiting: 2, waited: 0, failed: 1, longestMs: 0 },
  calls: [{ from: timeOf(13), isFailed: false }],
};
const over: Outage = {
  ...silent,
  ...{ lostAt: timeOf(20), movedAt: timeOf(21), waiting: 0, waited: 2, longestMs: 9_660 },
};
const past = { events, outages: [over], members: ['m10', 'm1', 'm2'], nowMs: 95_000 };
const lanes = lanesOf(past, period);

test('the nodes that reach a machine together are one move', () => {
  expect(events.map(machineEventText)).toEqual([
    'm2 was lost',
    'm1 became the controller',
    'm1 took 2 storage nodes',
    'm2 joined',
    'm2 took 1 storage node',
    'The store was compacted',
  ]);
  expect(latestChangeText(events.slice(0, 3))).toBe('m2 was lost, and 2 storage nodes moved');
  expect(latestChangeText(events)).toBe('m2 joined, and 1 storage node moved');
});

test('a lane ends at the last sign of life, and a compaction is on the machines that live', () => {
  const lost = machineEventsOf([change(20, 'machine-lost', 'm2'), change(30, 'compacted', 'm1')]);
  expect(lanesText(lanesOf({ ...past, events: lost, members: ['m1'] }, period))).toBe(
    'm1 was compacted. m2 was lost.',
  );
  expect(lanes.map(({ machine }) => machine)).toEqual(['m1', 'm2', 'm10']);
  expect(lanes[0]!.lives).toEqual([{ fromMs: 0, toMs: 95_000 }]);
  expect(lanes[1]).toMatchObject({
    lives: [
      { fromMs: 0, toMs: 12_000 },
      { fromMs: 60_000, toMs: 95_000 },
    ],
    silences: [{ fromMs: 12_000, toMs: 20_000 }],
  });
});

test('a silence and a waiting call reach until now, while the machine is still a member', () => {
  const now = lanesOf({ events: [], outages: [silent], members: ['m2'], nowMs: 15_000 }, period);
  expect(now).toMatchObject([{ lives: [{ toMs: 12_000 }], silences: [{ toMs: 15_000 }] }]);
  expect(lanesText(now)).toBe('m2 is silent.');
  expect(barsOf([silent], axis, 15_000)).toEqual([
    { left: 130, right: 150, row: 0, isFailed: false },
  ]);
});

test('the headline has the cost, until something else happens', () => {
  const texts = [
    outageHeadline(silent, 15_000),
    outageHeadline(over, 30_000),
    outageHeadline({ ...over, waited: 0, failed: 0 }, 30_000),
    takeOverText(over),
  ];
  expect(texts.map((text) => text.replaceAll('\u00A0', ' '))).toEqual([
    'm2 has been silent for 3 s. 2 calls are waiting, 1 failed',
    'm2 was lost. 2 calls waited up to 9.7 s, 1 failed',
    'm2 was lost. No call waited or failed',
    'm2’s keys and the controller were away for 9.0 s',
  ]);
  expect(recentOutageOf([over], events.slice(0, -1), 95_000)).toBe(over);
  expect(recentOutageOf([over], events, 95_000)).toBeUndefined();
  expect(recentOutageOf([over], [], 3_600_000)).toBeUndefined();
});

test('the picture of an outage stands still, and no mark hides another', () => {
  expect(periodAround(silent, 13_000)).toEqual(periodAround(over, 500_000));
  expect(marksOf(lanes[1]!, axis).map(({ x }) => x)).toEqual([200, 600, 613, 900]);
});

test('labels give way to newer ones where there is no room', () => {
  const texts = (right: number) => labelsOf(lanes[1]!, { ...axis, right }).map(({ text }) => text);
  expect(texts(1_000)).toEqual(['was compacted', 'joined, took 1 storage node', 'was lost']);
  expect(texts(150)).toEqual(['was compacted']);
});

test('the words of a return do not stand over the mark of the leaving', () => {
  const back = machineEventsOf([
    change(85, 'machine-left', 'm1'),
    change(99, 'machine-joined', 'm1'),
    change(99, 'storage-moved', 'm1', 's1'),
  ]);
  const [lane] = lanesOf({ ...past, events: back, outages: [] }, period);
  expect(labelsOf(lane!, axis).map(({ text }) => text)).toEqual(['joined', 'left']);
});
