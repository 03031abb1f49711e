import type { KeyHistory, KeyVersion, KeyWrite, VersionVector } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { groupsOf, holdersOf, isBeforeRewrite, lostUpdatesText } from './key-rows.ts';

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

test('a sibling has one row, and shares a group with the siblings that it was last stored with', () => {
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
  expect(shown(versions)).toEqual(['c|b', 'a']);
});

test('versions from before a restart keep their vectors, and are compared only with each other', () => {
  const [a, b] = [{ A: 1 }, { B: 1 }].map((version, at) => ({ version, preview: 'ab'[at] }));
  const versions = [
    stored('c', { C: 1 }),
    { ...stored('b', { A: 1, B: 1 }), siblings: 2, values: [b, a] },
    stored('a', { A: 1 }),
  ];
  const groups = groupsOf(versions, []);
  expect(shown(versions)).toEqual(['c', 'b|a']);
  expect(groups.flat().map(({ version }) => version)).toEqual([{ C: 1 }, { B: 1 }, { A: 1 }]);
  expect([0, 1].map((at) => isBeforeRewrite(groups, at))).toEqual([false, true]);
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
