import { STORAGE_VERSION } from '@stormglass/runtime';
import { fingerprintOf } from '@stormglass/runtime/fingerprint';
import { expect, test } from 'vitest';
import { historyRecord } from './history-records.ts';

/** The hash of each version's schema. Never change a line: raise `STORAGE_VERSION` and add one. */
const fingerprints: Readonly<Record<number, string>> = {
  10: '37c906a9',
  11: '37c906a9',
  12: '37c906a9',
  13: '37c906a9',
  14: '37c906a9',
  15: '37c906a9',
  16: '37c906a9',
  17: '37c906a9',
  18: '37c906a9',
  19: '37c906a9',
  20: '37c906a9',
};

test("the schema of the history's records is that of this storage version", () => {
  expect(fingerprintOf([historyRecord])).toBe(fingerprints[STORAGE_VERSION]);
});
