import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { expectMigrationLaws } from '../testkit/migration-laws.ts';
import { migrateEra } from './eras.ts';

test('an era of format 19 does not know until when answers were stored under former keys', () => {
  expect(migrateEra({ name: 'a' })).toEqual({ name: 'a', formerKeysUntilMs: 'unknown' });
  expect(migrateEra({ formerKeysUntilMs: 0 })).toEqual({ formerKeysUntilMs: 0 });
});

test('migrating an era twice equals migrating it once', () => {
  expectMigrationLaws(migrateEra, fc.record({ formerKeysUntilMs: fc.nat() }, { requiredKeys: [] }));
});
