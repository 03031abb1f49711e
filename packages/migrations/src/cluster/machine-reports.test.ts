import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { expectMigrationLaws } from '../testkit/migration-laws.ts';
import { migrateMachineStatus, migrateReport } from './machine-reports.ts';

test('a report without a protocol is older than any that names one', () => {
  expect(migrateReport({ running: 1 })).toEqual({ running: 1, protocol: 0 });
});

test('the status of a machine of 1.4.0 has all its conditions in one list', () => {
  const [full, off] = [{ type: 'storage-full' }, { type: 'clock-off' }];
  expect(migrateMachineStatus({ workers: [], conditions: [full], newerConditions: [off] })).toEqual(
    {
      workers: [],
      conditions: [full, off],
    },
  );
});

test('migrating a report or a status twice equals migrating it once', () => {
  const list = fc.array(fc.object());
  const fields = { protocol: fc.nat(), conditions: list, newerConditions: list };
  expectMigrationLaws(migrateReport, fc.record(fields, { requiredKeys: [] }));
  expectMigrationLaws(migrateMachineStatus, fc.record(fields, { requiredKeys: [] }));
});
