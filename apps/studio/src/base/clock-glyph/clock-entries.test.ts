import { compareVersions } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { clockWords, legendOf, originText } from './clock-entries.ts';

const at = (hours: number, minutes: number, seconds: number, ms: number, logical = 0) =>
  new Date(2026, 10, 23, hours, minutes, seconds, ms).getTime() * 4_096 + logical;

test('on request a version names restarts, time of day and logical time', () => {
  const version = { lww: at(9, 5, 7, 12, 3), 'w1.1': 1_000_003, 'w2.1-2': 3_000_001 };
  expect(clockWords(version).split('\n')).toEqual([
    'w1: 3 is write 3 of w1',
    'w2-2: 3M+1 is write 1 of w2, after 2 restarts',
    expect.stringMatching(
      /^time: .* is a last-writer-wins write: timestamp 09:05:07.012, logical time 3$/u,
    ),
  ]);
  expect(clockWords({})).toBe('absent, no version');
});

test('a legend explains further slots and millions, and a plain vector needs none', () => {
  expect(legendOf([{ 'w1.1-2': 1_000_003 }, { 'w1.1-3': 2_000_001 }])).toBe(
    'w1-2 and w1-3 are w1 too: it uses them for writes that overlap. A count jumps to the next million at a restart.',
  );
  expect(legendOf([{ 'w1.1': 1_000_003, 'w2.1': 1_000_001 }])).toBe('');
});

test('what a restart of the cluster has compacted says so', () => {
  const former = { 'former-puts': at(9, 5, 7, 12) };
  expect(clockWords(former)).toContain('siblings from before a restart: timestamp 09:05:07.012');
  expect(clockWords({ former: 2 })).toContain('all merges before start 2 of the cluster');
});

test('a writer named __proto__ is a writer', () => {
  const version = JSON.parse('{"__proto__": 2}') as Record<string, number>;
  expect(clockWords(version)).toContain('write 2 of __proto__');
  expect(compareVersions(version, {})).toBe('after');
});

test('a large clock is spelled out as its first writers and a count of the rest', () => {
  const version = Object.fromEntries(Array.from({ length: 1_000 }, (_, n) => [`w1.1-${n}`, 1]));
  expect(clockWords(version)).toMatch(/\nand 976 more writers$/u);
});

test('two versions compare in four ways', () => {
  expect(compareVersions({ a: 1 }, { a: 1, b: 0 })).toBe('same');
  expect(compareVersions({ a: 1 }, { a: 2 })).toBe('before');
  expect(compareVersions({ a: 2, b: 1 }, { a: 2 })).toBe('after');
  expect(compareVersions({ a: 2 }, { a: 1, b: 1 })).toBe('concurrent');
});

test('a version that stands alone names its time or its writers, and no number', () => {
  const version = { lww: at(9, 5, 7, 12) };
  expect(originText(version, new Date(2026, 10, 23, 18))).toBe('at 09:05:07');
  expect(originText(version, new Date(2026, 10, 24))).toBe('on Nov 23 at 09:05:07');
  expect(originText({ ...version, 'w2.1': 7, 'w1.1': 1_000_003, 'w1.1-2': 4 })).toBe(
    'by w1 and w2',
  );
  expect(originText({ 'api.1': 3 })).toBe('by API');
});
