import { compareVersions } from '@stormglass/contract';
import { versionText } from '@stormglass/core';
import { expect, test } from 'vitest';
import { clockDifferencesOf, clockWords, legendOf } from './clock-entries.ts';

const at = (hours: number, minutes: number, seconds: number, ms: number, logical = 0) =>
  new Date(2026, 10, 23, hours, minutes, seconds, ms).getTime() * 4_096 + logical;

test('on request a version names restarts, time of day and logical time', () => {
  const version = { lww: at(9, 5, 7, 12, 3), 'w1.1': 1_000_003, 'w2.1-2': 3_000_001 };
  expect(clockWords(version).split('\n')).toEqual([
    `version ${versionText(version)}`,
    'write 3 of w1',
    'write 1 of w2, after 2 restarts',
    'last writer wins: timestamp 09:05:07.012, logical time 3',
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
  expect(clockDifferencesOf(former, {})).toMatchObject([{ difference: 'only here' }]);
});

test('a writer named __proto__ is a writer', () => {
  const version = JSON.parse('{"__proto__": 2}') as Record<string, number>;
  expect(clockWords(version)).toContain('write 2 of __proto__');
  expect(compareVersions(version, {})).toBe('after');
});

test('a large clock is spelled out as its first writers and a count of the rest', () => {
  const version = Object.fromEntries(Array.from({ length: 1_000 }, (_, n) => [`w1.1-${n}`, 1]));
  expect(clockWords(version)).toMatch(/\nand 988 more writers$/u);
});

test('two versions compare in four ways', () => {
  expect(compareVersions({ a: 1 }, { a: 1, b: 0 })).toBe('same');
  expect(compareVersions({ a: 1 }, { a: 2 })).toBe('before');
  expect(compareVersions({ a: 2, b: 1 }, { a: 2 })).toBe('after');
  expect(compareVersions({ a: 2 }, { a: 1, b: 1 })).toBe('concurrent');
});

test('differences name the writer that decides', () => {
  const version = { 'w1.1': 1_000_003, 'w2.1': 1_000_001, 'w3.1': 2_000_001 };
  const reference = { 'w1.1': 1_000_003, 'w2.1': 1_000_002, 'w3.1': 1_000_009 };
  expect(clockDifferencesOf(version, reference)).toMatchObject([
    { name: 'w1', count: '3', reference: '3', difference: 'same', isDeciding: false },
    { name: 'w2', count: '1', reference: '2', difference: '−1', isDeciding: true },
    {
      name: 'w3',
      count: '1000001',
      reference: '9',
      difference: 'after a restart',
      isDeciding: true,
    },
  ]);
  expect(clockDifferencesOf({ lww: at(9, 0, 2, 0) }, { lww: at(9, 0, 0, 500) })[0]).toMatchObject({
    difference: '+1.5 s',
  });
  expect(clockDifferencesOf({ lww: at(9, 0, 0, 0) }, {})[0]).toMatchObject({
    reference: '0',
    difference: 'only here',
  });
});
