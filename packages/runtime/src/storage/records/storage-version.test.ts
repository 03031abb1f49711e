import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { invocationAnswer } from '../../protocol/values/request-identity.ts';
import { fingerprintOf } from '../../testkit/schema-fingerprint.ts';
import { answerEntry } from './answer-index.ts';
import { commitRecord } from './commit-record.ts';
import { storedDag, storedFunction } from './definitions.ts';
import { idempotencyRecord, storedAnswer } from './idempotency-record.ts';
import { outboxRecord } from './outbox-record.ts';
import { STORAGE_VERSION, STORAGE_VERSION_MIN } from './storage-version.ts';
import { capsuleRecord } from './stored-capsule.ts';
import { tallyRecord } from './tally-record.ts';

/** The hash of each version's record schemas. Never change a line: raise `STORAGE_VERSION` and add one. */
const fingerprints: Readonly<Record<number, string>> = {
  4: '3ac890d9',
  5: '55d03c33',
  6: '3b96218d',
  7: '3b96218d',
  8: 'e933d7cb',
  9: '7ae55aa7',
  10: 'f9137e5f',
  11: '47187829',
  12: '47187829',
  13: '44eb627e',
  14: '44eb627e',
  15: 'acea45fb',
  16: '588a19ca',
  17: '90baa51b',
  18: '5c21d5dc',
  19: 'f05d91ef',
  20: 'a2f9fdb5',
};

test('the record schemas are those of this storage version', () => {
  const schemas = [
    capsuleRecord,
    commitRecord,
    idempotencyRecord,
    storedDag,
    storedFunction,
    outboxRecord,
    tallyRecord,
    answerEntry,
  ];
  expect(fingerprintOf(schemas)).toBe(fingerprints[STORAGE_VERSION]);
  expect(Math.max(...Object.keys(fingerprints).map(Number))).toBe(STORAGE_VERSION);
});

test('every supported version has a recorded data folder', () => {
  const folder = new URL('../../../../../e2e/contract/recorded-data/', import.meta.url);
  for (let version = STORAGE_VERSION_MIN; version <= STORAGE_VERSION; version += 1) {
    expect(existsSync(new URL(`format-${version}.tar.gz`, folder))).toBe(true);
  }
});

test('an idempotency record has every field of the answer that it replays', () => {
  expect(Object.keys(storedAnswer.shape)).toEqual(Object.keys(invocationAnswer.shape));
});

test('a commit record without an ordinal is the first commit of its invocation', () => {
  expect(commitRecord.parse({ invocation: 'i', attempt: 1, writes: [] }).ordinal).toBe(1);
});
