import type { KeyHistory, KeyVersion, KeyWrite, VersionVector } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { groupsOf, holdersOf, lostUpdatesText } from './key-rows.ts';

const stored = (etag: string, version: VersionVector): KeyVersion => ({
  etag,
  version,
  at: etag,
  siblings: 1,
  replaces: [],
  reads: [],
  preview: etag,
});
const write = (etag: string, version: VersionVector, read?: KeyWrite['read']): KeyWrite => ({
  etag,
  version,
  at: etag,
  preview: etag,
  read,
});
const history = (parts: Partial<KeyHistory>): KeyHistory => ({
  key: 'k',
  versions: [],
  held: [],
  ...parts,
});
const shown = (versions: KeyVersion[], writes: KeyWrite[] = []) =>
  groupsOf(versions, writes).map((rows) => rows.map(({ preview }) => preview).join('|'));

test('a write that lost against a later timestamp has a row, though it was never stored', () => {
  const versions = [stored('b', { lww: 3 }), stored('a', { lww: 1 })];
  const writes = [write('c', { lww: 2 }), write('b', { lww: 3 })];
  expect(shown(versions, writes)).toEqual(['c', 'b', 'a']);
});

test('a sibling has one row, and shares a group only with rows that are all concurrent', () => {
  const value = (preview: string, writer: string, version: VersionVector) => ({
    ...{ preview, writer, version, timestamp: 1, bytes: 1 },
  });
  const [a, b, c] = [
    value('a', 'A', { A: 1 }),
    value('b', 'B', { B: 1 }),
    value('c', 'A', { A: 2 }),
  ];
  const versions = [
    { ...stored('c', { A: 2, B: 1 }), siblings: 2, values: [c, b] },
    { ...stored('b', { A: 1, B: 1 }), siblings: 2, values: [a, b] },
    stored('a', { A: 1 }),
  ];
  expect(shown(versions)).toEqual(['c', 'b|a']);
});

test('versions from before a compaction have no vector, since they would look concurrent', () => {
  const groups = groupsOf([stored('b', { B: 1 }), stored('a', { A: 1 })], []);
  expect(groups.flat().map(({ version }) => version)).toEqual([{ B: 1 }, undefined]);
});

test('many caches with one version share a row, and one that is behind has its own', () => {
  const held = ['w10', 's1', 'w1', 'w2', 'w3', 'w4', 'w5'].map((place) =>
    place === 'w2'
      ? { place, etag: 'a', version: { A: 1 } }
      : { place, etag: 'b', version: { A: 2 } },
  );
  expect(holdersOf(history({ held })).map(({ name, state }) => `${name}: ${state}`)).toEqual([
    'Store s1: newest',
    'Caches w1, w3, w4, w5, w10: newest',
    'Cache w2: behind',
  ]);
});

test('the count of lost updates says when it is a lower bound', () => {
  expect(lostUpdatesText({ total: 99, lost: 66 })).toBe('66 of 99 updates were lost');
  expect(lostUpdatesText({ total: 3, lost: 1, incomplete: true })).toBe(
    'At least 1 of 3 updates was lost',
  );
  expect(lostUpdatesText({ total: 3, lost: 0 })).toBeUndefined();
});
