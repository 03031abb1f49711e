import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { expectMigrationLaws } from '../testkit/migration-laws.ts';
import { migrateFetchOutcome, migrateLoggedRequest } from './deliveries.ts';

test.each([
  [201, 'acted'],
  [404, 'rejected'],
  [503, 'failed'],
  ['host-not-allowed', 'not-sent'],
  ['fetch-failed', 'unknown'],
  ['unanswered', 'unknown'],
])('a request whose last hop ended with %s has the delivery %s', (outcome, delivery) => {
  const ended = typeof outcome === 'number' ? { status: outcome } : { code: outcome };
  expect(migrateFetchOutcome(ended)).toEqual({ ...ended, delivery });
  expect(migrateLoggedRequest({ outcome })).toEqual({ outcome, delivery });
});

test('a recorded delivery counts, whatever the last hop was', () => {
  const redirected = { status: 404, outcome: 404, delivery: 'acted' };
  expect(migrateFetchOutcome(redirected)).toBe(redirected);
  expect(migrateLoggedRequest(redirected)).toBe(redirected);
});

test('migrating a request twice equals migrating it once', () => {
  const [status, code] = [fc.integer({ min: 200, max: 599 }), fc.string()];
  const fields = { status, code, outcome: fc.oneof(status, code), delivery: fc.constant('acted') };
  expectMigrationLaws(migrateFetchOutcome, fc.record(fields, { requiredKeys: [] }));
  expectMigrationLaws(migrateLoggedRequest, fc.record(fields, { requiredKeys: [] }));
});
