import { expect, test } from 'vitest';
import { findingKinds } from './keyed-requests.ts';
import {
  isMarkOfRepeat,
  marksOfFindings,
  textOfMark,
  withRemedyOfEnd,
} from './request-findings.ts';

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
  expect(ofRepeats).toEqual(['moved', 'reused-key', 'replaced', 'after-doubt', 'unknown', 'open']);
});

test('a checkpoint marks the trace only for a mismatch that no later segment can clear', () => {
  const final = {
    kind: 'moved',
    node: 'pay',
    method: 'POST',
    host: 'bank',
    id: 'a',
    key: 'a',
  } as const;
  const clearable = { ...final, id: 'b', clearedBy: 'open' };
  const isMarked = (continues: boolean, ...mismatches) =>
    marksOfFindings({ mismatches, unaccounted: [] }, continues)[0]?.line?.repeatedRequest !==
    undefined;
  expect(isMarked(true, clearable)).toBe(false);
  expect(isMarked(true, clearable, final)).toBe(true);
  expect(isMarked(false, clearable)).toBe(true);
});

test.each([false, true])(
  'a request without a key gets one remedy. With a handler: %s',
  (hasHandler) => {
    const finding = {
      kind: 'open',
      node: 'pay',
      method: 'POST',
      host: 'bank',
      id: 'a',
      isKeyless: true,
    } as const;
    const marks = marksOfFindings({ mismatches: [], unaccounted: [finding] }, false).map(
      ({ mark }) => mark,
    );
    const text = withRemedyOfEnd(marks, { hasHandler }).map(textOfMark).join();
    expect([text.includes('"requests"'), text.includes('--harmless')]).toEqual([
      hasHandler,
      !hasHandler,
    ]);
  },
);
