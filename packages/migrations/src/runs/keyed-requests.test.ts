import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { expectMigrationLaws } from '../testkit/migration-laws.ts';
import { migrateFinding, migrateKeptRequest, migrateKeyedRequests } from './keyed-requests.ts';
import { UNKNOWN_CASE } from './marks.ts';

test.each([
  [{ committed: 'repeated' }, true],
  [{}, false],
  [{ committed: 'lent', isAccountedFor: false }, false],
])('the request %j has isAccountedFor: %s', (request, isAccountedFor) => {
  expect(migrateKeptRequest(request)).toEqual({ ...request, isAccountedFor });
});

test('a finding of format 17 has an unknown case and an empty key', () => {
  expect(migrateFinding({ kind: 'moved' })).toEqual({ kind: 'moved', id: UNKNOWN_CASE, key: '' });
});

test('a response that went to another key counts as a reused key', () => {
  const finding = { id: 'a', key: 'invoice:1' };
  expect(migrateFinding({ ...finding, kind: 'reused-response' })).toEqual({
    ...finding,
    kind: 'reused-key',
  });
});

test('reused responses follow the other findings', () => {
  const [moved, reused] = [{ kind: 'moved' }, { kind: 'reused-response' }];
  expect(migrateKeyedRequests({ findings: [moved], reuses: [reused], accounted: ['a'] })).toEqual({
    findings: [moved, reused],
    accounted: ['a'],
  });
  expect(migrateKeyedRequests({ reuses: [reused] })).toEqual({ findings: [reused] });
});

test('migrating keyed requests twice equals migrating them once', () => {
  const optional = { requiredKeys: [] };
  const list = fc.array(fc.object());
  expectMigrationLaws(migrateKeyedRequests, fc.record({ findings: list, reuses: list }, optional));
  expectMigrationLaws(migrateFinding, fc.record({ id: fc.string(), key: fc.string() }, optional));
  expectMigrationLaws(
    migrateKeptRequest,
    fc.record({ committed: fc.constant('lent'), isAccountedFor: fc.boolean() }, optional),
  );
});
