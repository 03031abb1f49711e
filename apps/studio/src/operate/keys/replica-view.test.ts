import type { EventRecord, KeyReplicas } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { arcsOf, heardAfter, replicaRowsOf, replicasText } from './replica-view.ts';

const answer: KeyReplicas = {
  ...{ key: 'likes', tier: 'memory', why: '' },
  replicas: ['s2', 's3'].map((storage) => ({ storage, version: { w1: 1 } })),
};
const version = { w1: 1, w2: 1 };
const write: EventRecord = {
  ...{ seq: 1, at: 0, kind: 'storage.merged', storage: 's3', key: 'likes' },
  ...{ incoming: version, after: version, relation: 'dominates' },
};
const gossip: EventRecord = {
  ...{ seq: 2, at: 0, kind: 'storage.gossip', from: 's3', to: 's2' },
  ...{ keys: ['likes'], versions: { likes: version } },
};
const written = heardAfter(new Map(), write, 'likes', 10);

test('a write at a replica leaves the owner behind until the gossip', () => {
  const before = replicaRowsOf(answer, 0, written);
  expect(before).toMatchObject([
    { role: 'owner', behind: ['s3'] },
    { role: 'replica', behind: [], version, activity: 'took 1 write' },
  ]);
  expect(replicasText(before)).toBe('On 2 storage nodes, 1 of them waiting for gossip');
  const after = replicaRowsOf(answer, 0, heardAfter(written, gossip, 'likes', 20));
  expect(after[0]).toMatchObject({ version, activity: '1 gossip, last from s3' });
  expect(replicasText(after)).toBe('On 2 storage nodes, all equal');
});

test('a later answer replaces what was heard, and other keys change nothing', () => {
  expect(replicaRowsOf(answer, 11, written)[1]!.version).toEqual({ w1: 1 });
  for (const record of [write, gossip])
    expect(heardAfter(written, record, 'other', 30)).toBe(written);
});

test('the arcs of the ring follow each other', () => {
  const storage = [0.25, 0.5, 0.25].map((ringShare, at) => ({ id: `s${at + 1}`, ringShare }));
  expect(arcsOf(storage, replicaRowsOf(answer, 0, written))).toMatchObject([
    { from: 0, role: undefined },
    { from: 0.25, role: 'owner' },
    { from: 0.75, role: 'replica' },
  ]);
});
