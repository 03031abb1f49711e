import { expect, test } from 'vitest';
import { markWordsOf } from '../../text/mark-words.ts';
import { type EntryKind, matchEntries } from './palette-entries.ts';

const entry = (kind: EntryKind, title: string) => ({ kind, title, run: () => undefined });

const entries = [
  entry('DAG', 'Open weather'),
  entry('level', 'Causal'),
  entry('level', 'Causal cut'),
  entry('function', 'Add rankMonths'),
  entry('node', 'Go to rank'),
  entry('command', 'Run'),
  entry('command', 'Tidy up'),
];

const titles = (text: string) => matchEntries(entries, text).map(({ title }) => title);

test('nothing typed: commands first', () => {
  expect(titles('').slice(0, 3)).toStrictEqual(['Run', 'Tidy up', 'Go to rank']);
});

test('a title prefix ranks above a word prefix, and that above a substring', () => {
  expect(titles('r')).toStrictEqual(['Run', 'Go to rank', 'Add rankMonths', 'Open weather']);
});

test('every word counts, in any order, and the kind is a word too', () => {
  expect(titles('cut causal')).toStrictEqual(['Causal cut']);
  expect(titles('dag')).toStrictEqual(['Open weather']);
  expect(titles('level causal')).toStrictEqual(['Causal', 'Causal cut']);
});

test('text that matches no title finds nothing', () => {
  expect(titles('xyzzy')).toStrictEqual([]);
});

test('a found run has the marks of every list, the worst first', () => {
  const marks = { stale: ['a'], siblings: [], 'lost-update': [{ key: 'a' }] };
  expect(markWordsOf({ marks, attempts: 2 }).map(({ text }) => text)).toEqual([
    'lost update',
    'stale',
    '1 restart',
  ]);
});
