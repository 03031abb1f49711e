import type { FunctionSummary } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { foldFunctions, matchFunctions } from './match-functions.ts';
import { matchBlocks } from './blocks.ts';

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

test('an example’s function is folded, unless it is wanted', () => {
  const [own, used, other] = [
    summary('own'),
    { ...summary('used'), example: 'shop' },
    { ...summary('other'), example: 'shop' },
  ];
  expect(foldFunctions([own, used, other], ['used'])).toEqual({
    shown: [own, used],
    folded: [other],
  });
});

test('fifty functions take as many rows as six, and the wanted ones are among them', () => {
  const all = Array.from({ length: 50 }, (_, at) => summary(`f${at}`));
  const { shown, folded } = foldFunctions(all, ['f49', undefined, 'gone']);
  expect(shown.map(({ name }) => name)).toEqual(['f0', 'f1', 'f2', 'f3', 'f49']);
  expect(folded).toHaveLength(45);
  expect(foldFunctions(all.slice(0, 6), []).folded).toEqual([]);
});

test('a block is found by the words that people know it by', () => {
  const found = ['cond', 'list', 'approv', 'sub-dag'].map((text) =>
    matchBlocks(text).map(({ id }) => id),
  );
  expect(found).toEqual([['if'], ['each'], ['wait'], ['dag']]);
});
