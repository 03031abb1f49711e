import type { KeyHistory, KeyVersion, KeyWrite, VersionVector } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { cardsOf, holdersOf, lostUpdatesText } from './key-picture.ts';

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
const shown = (parts: Partial<KeyHistory>) => cardsOf(history(parts)).map(({ preview }) => preview);

test('a version that was read or is stored has one card, even if its write is not listed', () => {
  const read = { etag: 'a', version: { lww: 1 }, preview: 'a' };
  const versions = [stored('c', { lww: 3 })];
  const writes = [write('c', { lww: 3 }, read), write('b', { lww: 2 }, read)];
  expect(shown({ versions, writes })).toEqual(['a', 'b', 'c']);
  expect(shown({ versions })).toEqual(['c']);
});

test('writes from before a compaction are left out, since they would look concurrent', () => {
  const versions = [stored('b', { B: 1 }), stored('a', { A: 1 })];
  expect(shown({ versions, writes: [write('b', { B: 1 }), write('a', { A: 1 })] })).toEqual(['b']);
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
