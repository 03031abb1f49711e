import { STORAGE_VERSION } from '@stormglass/runtime';
import { fingerprintOf } from '@stormglass/runtime/fingerprint';
import { expect, test } from 'vitest';
import * as z from 'zod';
import { RECORDS, TABLES } from './all-tables.ts';

/**
 * The hash of each version's prefixes and schemas. Never change a line: raise `STORAGE_VERSION` and add one.
 */
const fingerprints: Readonly<Record<number, string>> = {
  10: '7c4e70f8',
  11: 'a6456c17',
  12: 'a6456c17',
  13: '7e2e3f01',
  14: '7e2e3f01',
  15: '68eaed17',
  16: 'bccd839f',
  17: 'fd1a5147',
  18: '53e9ee9d',
  19: '9c1bcdd2',
  20: 'fce4f7e1',
};

const all = [...Object.values(TABLES), ...Object.values(RECORDS)];

test("the controller's prefixes and schemas are those of this storage version", () => {
  const schemas = all
    .toSorted((a, b) => (a.prefix < b.prefix ? -1 : 1))
    .flatMap((one) => [z.literal(one.prefix), ...('schema' in one ? [one.schema] : [])]);
  expect(fingerprintOf(schemas)).toBe(fingerprints[STORAGE_VERSION]);
});

test('no key belongs to two kinds of record', () => {
  const overlaps = all.flatMap((outer) =>
    all.filter((inner) => inner !== outer && inner.prefix.startsWith(outer.prefix)),
  );
  expect(overlaps).toEqual([]);
});
