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
