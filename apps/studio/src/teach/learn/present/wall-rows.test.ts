import { expect, test } from 'vitest';
import { markOf, promptOf } from './wall-rows.ts';

test('a search without a result does not mark its solution as wrong', () => {
  const reason = 'The others were not tried.';
  expect(markOf({ status: 'failed', reason })).toBe('skipped');
  expect(markOf({ status: 'done', grade: { verdict: 'unreadable', reason } })).toBe('skipped');
  expect(markOf({ status: 'done', grade: { verdict: 'not-allowed', fixed: [], reason } })).toBe(
    'failed',
  );
});

test('a solution with a remark is not green', () => {
  const grade = { verdict: 'holds', level: 'lww', ways: 2, waysTotal: 2 } as const;
  expect(markOf({ status: 'done', grade })).toBe('succeeded');
  expect(markOf({ status: 'done', grade: { ...grade, remarks: ['A trick.'] } })).toBe('waiting');
});

test.each([
  [[], [], 'Why might somebody choose this one?'],
  [['Tern'], ['Tern'], 'Why might somebody choose this one?'],
  [[], ['Tern'], 'Why might somebody choose this one first?'],
  [['Tern', 'Auk'], [], 'Who can say why 2 of you chose it?'],
  [['Tern'], ['Tern', 'Auk'], 'Who can say why 2 of you chose it first?'],
])('the question about %j, and at first %j, singles nobody out', (names, triedFirstBy, prompt) => {
  expect(promptOf({ solution: '', names, triedFirstBy })).toBe(prompt);
});
