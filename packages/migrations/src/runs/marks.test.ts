import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { expectMigrationLaws } from '../testkit/migration-laws.ts';
import { migrateConcern, migrateMark, migrateSavedAnswer, UNKNOWN_CASE } from './marks.ts';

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

test('the advice to declare a host harmless becomes a field of a mark, and stays in a concern', () => {
  const message =
    'It was sent twice. If requests to this host change nothing that matters, say ' +
    '"stormglass host add bank --harmless".';
  const mark = { host: 'bank', message, cases: ['a'], isAbandoned: false };
  expect(migrateMark(mark)).toEqual({
    ...mark,
    message: 'It was sent twice.',
    mayBeHarmless: true,
  });
  expect(migrateConcern({ ...mark, type: 'repeated-request' })).toMatchObject({ message });
});

test('migrating a mark or a concern twice equals migrating it once', () => {
  const records = fc.record(
    {
      type: fc.constantFrom('repeated-request', 'missed-resume'),
      message: fc.constantFrom(...MESSAGES.map(([message]) => message)),
      isAbandoned: fc.boolean(),
      host: fc.string(),
      cause: fc.string(),
      cases: fc.array(fc.string()),
    },
    { requiredKeys: ['message'] },
  );
  expectMigrationLaws(migrateMark, records);
  expectMigrationLaws(migrateConcern, records);
});

const repeatedRequest = { host: 'bank', node: 'pay' };
const CAUSE = 'The service at bank may not have acted exactly once.';

test.each([
  [CAUSE, 'bank'],
  ['The [masked] at bank may not have acted exactly once.', 'unknown'],
])('a concern of format 17 with the cause "%s" has the host %s', (cause, host) => {
  const concern = { type: 'repeated-request', node: 'pay', message: cause, cause, isTold: true };
  expect(migrateConcern(concern)).toEqual({
    ...concern,
    host,
    cases: [UNKNOWN_CASE],
    isAbandoned: false,
  });
});

test('the repeatedRequest of a saved answer becomes its mark, unless it has marks', () => {
  expect(migrateSavedAnswer({ attempts: 1, repeatedRequest })).toEqual({
    attempts: 1,
    marks: [{ ...repeatedRequest, message: CAUSE, cases: [UNKNOWN_CASE], isAbandoned: false }],
  });
  const marks = [{ host: 'mail' }];
  expect(migrateSavedAnswer({ marks, repeatedRequest })).toEqual({ marks });
});

test('migrating a saved answer twice equals migrating it once', () => {
  const fields = { repeatedRequest: fc.constant(repeatedRequest), marks: fc.array(fc.object()) };
  expectMigrationLaws(migrateSavedAnswer, fc.record(fields, { requiredKeys: [] }));
});
