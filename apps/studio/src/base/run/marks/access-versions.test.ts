import type { ReadRecord, WriteRecord } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { shownText } from '../../clock-glyph/compared-version.ts';
import { versionsOfAccess } from './access-versions.ts';

const before = { 'w1.1': 1_000_006, 'w2.1': 1_000_004 };
const phone = { ...before, 'w1.1': 1_000_007 };
const laptop = { ...before, 'w2.1': 1_000_005 };
const shown = (access: Partial<ReadRecord> | Partial<WriteRecord>) =>
  versionsOfAccess({ key: 'k', ...access } as ReadRecord).map(shownText);

test('a write shows its own entry, and a read of siblings that of each', () => {
  expect(shown({ kind: 'cache.write', version: phone, before })).toEqual(['{w1: 7, w2: 4}']);
  const values = [
    { writer: 'w2.1', version: laptop, timestamp: 2, bytes: 1 },
    { writer: 'w1.1', version: phone, timestamp: 1, bytes: 1 },
  ];
  expect(shown({ kind: 'cache.read', version: phone, siblings: 2, values })).toEqual([
    '{w1: 7, w2: 4}',
    '{w1: 6, w2: 5}',
  ]);
});

test('a counter shows no vector', () => {
  expect(shown({ kind: 'cache.read', version: phone, lattice: 'counter' })).toEqual([]);
  expect(shown({ kind: 'cache.read', version: phone })).toEqual(['{w1: 7, w2: 4}']);
});
