import { type EventRecord, type ReadRecord, timelineOf } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { labelOfVersion, versionsOfAccess } from './access-versions.ts';

const before = { 'w1.1': 3_000_006, 'w2.1': 3_000_004, 'w3.1': 1_000_001 };
const phone = { ...before, 'w1.1': 3_000_007 };
const laptop = { ...before, 'w2.1': 3_000_005 };
const values = [
  { writer: 'w2.1', version: laptop, timestamp: 2, bytes: 1 },
  { writer: 'w1.1', version: phone, timestamp: 1, bytes: 1 },
];

function labelsOf(...accesses: readonly object[]) {
  const events = accesses.map(
    (access, seq) =>
      ({ invocation: 'r', key: 'k', node: 'n', held: [], seq, at: seq, ...access }) as EventRecord,
  );
  const timeline = timelineOf({ invocation: 'r', events });
  return events.map((event) =>
    versionsOfAccess(event as ReadRecord, timeline)
      .map((shown) => labelOfVersion(timeline, 'k', shown))
      .join(' '),
  );
}

test('labels count within the run: a vector if it is no single write, and each sibling of a read', () => {
  expect(
    labelsOf(
      { kind: 'cache.read', version: before, siblings: 1 },
      { kind: 'cache.write', version: phone, before },
      { kind: 'cache.read', version: { ...phone, 'w2.1': 3_000_005 }, siblings: 2, values },
    ),
  ).toEqual(['{w1: 1, w2: 1}', 'w1·2', 'w1·2 w2·2']);
});

test('a counter shows no vector', () => {
  expect(labelsOf({ kind: 'cache.read', version: phone, lattice: 'counter' })).toEqual(['']);
});
