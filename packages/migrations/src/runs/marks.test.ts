import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { expectMigrationLaws } from '../testkit/migration-laws.ts';
import { migrateConcern, migrateMark } from './marks.ts';

const MESSAGES = [
  ['An earlier attempt, try or run has sent a POST', true],
  ['An abandoned attempt has sent a POST', true],
  ['A fault has interrupted a POST', true],
  ['The run sent a POST', false],
] as const;

test.each(MESSAGES)(
  'a mark of 1.3.0 that says "%s" has isAbandoned: %s',
  (message, isAbandoned) => {
    const mark = { host: 'bank', node: 'pay', message, cases: ['a'] };
    expect(migrateMark(mark)).toEqual({ ...mark, isAbandoned });
    expect(migrateConcern({ type: 'repeated-request', ...mark })).toMatchObject({ isAbandoned });
  },
);

test('a mark that states isAbandoned is not judged by its message', () => {
  const mark = { message: 'An abandoned attempt', isAbandoned: false };
  expect(migrateMark(mark)).toBe(mark);
});

test('migrating a mark or a concern twice equals migrating it once', () => {
  const records = fc.record(
    {
      type: fc.constantFrom('repeated-request', 'missed-resume'),
      message: fc.constantFrom(...MESSAGES.map(([message]) => message)),
      isAbandoned: fc.boolean(),
    },
    { requiredKeys: ['message'] },
  );
  expectMigrationLaws(migrateMark, records);
  expectMigrationLaws(migrateConcern, records);
});
