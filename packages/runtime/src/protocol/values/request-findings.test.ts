import { expect, test } from 'vitest';
import { findingKinds } from './keyed-requests.ts';
import { isMarkOfRepeat, marksOfFindings } from './request-findings.ts';

test('a stored mark distinguishes a repeated or abandoned request from one that only lacks a committed response', () => {
  const ofRepeats = findingKinds.filter((kind) => {
    const isOpen = kind === 'open' || kind === 'uncommitted' || kind === 'unanswered';
    const finding = {
      kind,
      node: 'pay',
      method: 'POST',
      host: 'bank',
      id: isOpen ? 'a' : `a ${kind}`,
    };
    return marksOfFindings({ mismatches: [], unaccounted: [finding] }, false).every(({ mark }) =>
      isMarkOfRepeat(mark),
    );
  });
  expect(ofRepeats).toEqual(['moved', 'reused-key', 'after-doubt', 'unknown', 'open']);
});

test('a new mark is judged by its field, and a mark of 1.3.0 by its message', () => {
  const finding = { kind: 'open', node: 'pay', method: 'POST', host: 'bank', id: 'a' } as const;
  const [{ mark }] = marksOfFindings({ mismatches: [], unaccounted: [finding] }, false);
  expect(isMarkOfRepeat({ ...mark, message: 'Other words.' })).toBe(true);
  expect(isMarkOfRepeat({ ...mark, isAbandoned: false })).toBe(false);
  const stored = { message: 'An earlier attempt, try or run has sent a POST', cases: ['a'] };
  expect(isMarkOfRepeat(stored)).toBe(true);
  expect(isMarkOfRepeat({ ...stored, message: 'The run sent a POST' })).toBe(false);
});
