import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { expectMigrationLaws } from '../testkit/migration-laws.ts';
import { migrateBatchIntent, migrateCommitRecord } from './unfinished-changes.ts';

test('a commit without an ordinal is the first, and an intent without a DAG saves none', () => {
  expect(migrateCommitRecord({ attempt: 2 })).toEqual({ attempt: 2, ordinal: 1 });
  expect(migrateCommitRecord({ ordinal: 0 })).toEqual({ ordinal: 0 });
  expect(migrateBatchIntent({ keys: [] })).toEqual({ keys: [], dag: '' });
});

test('migrating an unfinished change twice equals migrating it once', () => {
  const records = fc.record({ ordinal: fc.nat(), dag: fc.string() }, { requiredKeys: [] });
  expectMigrationLaws(migrateCommitRecord, records);
  expectMigrationLaws(migrateBatchIntent, records);
});
