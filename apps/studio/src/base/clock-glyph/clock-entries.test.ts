import { compareVersions } from '@stormglass/contract';
import { versionText } from '@stormglass/core';
import { expect, test } from 'vitest';
import { clockWords, fittedText, legendOf, originText } from './clock-entries.ts';

const at = (hours: number, minutes: number, seconds: number, ms: number, logical = 0) =>
  new Date(2026, 10, 23, hours, minutes, seconds, ms).getTime() * 4_096 + logical;

test('on request a version names restarts, time of day and logical time', () => {
  const version = { lww: at(9, 5, 7, 12, 3), 'w1.1': 1_000_003, 'w2.1-2': 3_000_001 };
  expect(clockWords(version).split('\n')).toEqual([
    'w1: 3 is write 3 of w1',
    'w2′: 2000001 is write 1 of w2, after 2 restarts',
    `lww: ${versionText({ lww: version.lww })} is a last-writer-wins write: timestamp 09:05:07.012, logical time 3`,
  ]);
  expect(clockWords({})).toBe('absent, no version');
});

test('a legend explains tags and primes, and a plain vector needs none', () => {
  const lww = at(9, 5, 7, 12, 3);
  expect(legendOf([{ 'w1.1': 1_000_003 }, { lww }])).toBe(
    `${versionText({ lww })} is a short name for the write made at 09:05:07.012.`,
  );
  expect(legendOf([{ 'w2.1-2': 1_000_003 }])).toMatch(/^w2′ is w2 too\./u);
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

test('a vector without room is a name or a size, and never a part in braces', () => {
  const version = { 'w1.1': 1_000_019, 'w1.1-2': 1_000_002, 'w2.1': 1_000_007 };
  expect(fittedText({ version }, 23)).toBe('{w1: 19, w1′: 2, w2: 7}');
  expect(fittedText({ version, writer: 'w1' }, 22)).toBe('@w1·19');
  expect(fittedText({ version }, 22)).toBe('3 entries');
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
