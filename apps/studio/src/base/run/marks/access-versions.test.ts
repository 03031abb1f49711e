import type { ReadRecord, WriteRecord } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { labelOfVersion, versionsOfAccess } from './access-versions.ts';

const before = { 'w1.1': 1_000_006, 'w2.1': 1_000_004 };
const phone = { ...before, 'w1.1': 1_000_007 };
const laptop = { ...before, 'w2.1': 1_000_005 };
const shown = (access: Partial<ReadRecord> | Partial<WriteRecord>) =>
  versionsOfAccess({ key: 'k', ...access } as ReadRecord).map(labelOfVersion);

test('a label names a write, and each sibling of a read', () => {
  expect(shown({ kind: 'cache.write', version: phone, before })).toEqual(['@w1·7']);
  expect(shown({ kind: 'cache.write', version: phone, worker: 'w1' })).toEqual(['@w1·7']);
  const values = [
    { writer: 'w2.1', version: laptop, timestamp: 2, bytes: 1 },
    { writer: 'w1.1', version: phone, timestamp: 1, bytes: 1 },
  ];
  expect(shown({ kind: 'cache.read', version: phone, siblings: 2, values })).toEqual([
    '@w1·7',
    '@w2·5',
  ]);
});

test('a counter shows no vector', () => {
  expect(shown({ kind: 'cache.read', version: phone, lattice: 'counter' })).toEqual([]);
  expect(shown({ kind: 'cache.read', version: phone })).toEqual(['{w1: 7, w2: 4}']);
});
