import type { FunctionSummary } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { foldExamples, matchFunctions } from './match-functions.ts';

const summary = (name: string, ...parameters: string[]): FunctionSummary => ({
  name,
  version: 1,
  language: 'javascript',
  parameters,
  optional: [],
  usesCloud: false,
  timeoutMs: 1_000,
  memoryMb: 64,
});

test('names that begin with the text, then names that contain it, then parameters', () => {
  const all = [summary('unread'), summary('rank', 'reader'), summary('readAll'), summary('square')];
  expect(matchFunctions(all, ' Read').map(({ name }) => name)).toStrictEqual([
    'readAll',
    'unread',
    'rank',
  ]);
});

test('an empty search lists all functions by name', () => {
  const all = [summary('b'), summary('a')];
  expect(matchFunctions(all, '').map(({ name }) => name)).toStrictEqual(['a', 'b']);
});

test('an example’s function is folded, unless the open DAG uses it or a search found it', () => {
  const [own, used, other] = [
    summary('own'),
    { ...summary('used'), example: 'shop' },
    { ...summary('other'), example: 'shop' },
  ];
  const all = [own, used, other];
  expect(foldExamples(all, '', [{ function: 'used' }])).toEqual({
    shown: [own, used],
    folded: [other],
  });
  expect(foldExamples(all, 'o', [])).toEqual({ shown: all, folded: [] });
});
