import { allLevels, readRules } from '@stormglass/core';
import { expect, test } from 'vitest';
import { decidingLineOf, ruleLinesOf } from './read-rule.ts';

test('every rule has a line, which the levels of its name have', () => {
  for (const rule of readRules) {
    const line = decidingLineOf({ rule, held: [{ source: 'local', verdict: 'served' }] });
    expect([1, 3, 4, 5, 6], rule).toContain(line);
    for (const level of allLevels.filter((candidate) => rule.startsWith(`${candidate}/`)))
      expect(
        ruleLinesOf(level, undefined).map(({ number }) => number),
        rule,
      ).toContain(line);
  }
});

test('a rule that serves from several places lights the line of the served copy', () => {
  const lineOf = (source: 'snapshot' | 'upstream' | 'store') =>
    decidingLineOf({
      rule: 'causal-cut/same',
      held: [
        { source: 'own-write', verdict: 'joined', version: { w1: 2 } },
        { source: 'local', verdict: 'different', version: { w1: 3 } },
        { source, verdict: 'joined', version: { w1: 1 } },
      ],
    });
  expect([lineOf('snapshot'), lineOf('upstream'), lineOf('store')]).toEqual([3, 4, 5]);
});

test('absent lines keep their numbers', () => {
  expect(
    Object.fromEntries(
      allLevels.map((level) => [
        level,
        ruleLinesOf(level, undefined)
          .map(({ number }) => number)
          .join(''),
      ]),
    ),
  ).toEqual({
    lww: '12356',
    'repeatable-read': '1234567',
    'single-key-causal': '12356',
    'multi-key-causal': '123567',
    causal: '1234567',
    'causal-cut': '1234567',
    serializable: '12345678',
  });
});

test('a copy that would do is shown as skipped if the read had to ask the store', () => {
  const lines = ruleLinesOf('causal', {
    rule: 'causal/admit',
    version: { w1: 2 },
    held: [
      { source: 'local', verdict: 'unused', version: { w1: 1 } },
      { source: 'store', verdict: 'served' },
    ],
  });
  expect(
    lines.flatMap(({ number, copies }) =>
      copies.map(({ verdict, version }) => [number, verdict, version]),
    ),
  ).toEqual([
    [3, 'skipped', { w1: 1 }],
    [5, 'served', { w1: 2 }],
  ]);
});

test('the line that serves the copy of a parallel branch says so', () => {
  const [kept, newer] = [{ lww: 1 }, { lww: 2 }];
  const lines = ruleLinesOf('repeatable-read', {
    rule: 'repeatable-read/pinned',
    version: kept,
    held: [
      { source: 'pin', verdict: 'served' },
      { source: 'local', verdict: 'unused', version: newer },
    ],
  });
  expect(lines[2]?.text).toBe('if this cache kept a copy for this run: take that');
});
