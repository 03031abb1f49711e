import { expect, test } from 'vitest';
import { itemNameOf } from '../dag/list-items.ts';
import { newIndexOf } from '../query/key-index.ts';
import { positionOfValue } from '../query/position.ts';
import { findPathError, valueAtSteps } from './value-path.ts';

const ORDER = {
  items: [{ sku: 'tea' }, { sku: 'mug' }],
  'items[1]': { sku: 'a field of a form' },
  'a.b': 1,
  'tags[]': 2,
  '-at': 3,
  'first name': 4,
  $id: 5,
};

test.each([
  ['items.0.sku', 'tea'],
  ['items[0].sku', 'tea'],
  [`["items"][0]['sku']`, 'tea'],
  ['items[1].sku', 'a field of a form'],
  ['["a.b"]', 1],
  ['["tags[]"]', 2],
  ['["-at"]', 3],
  ['first name', 4],
  ['$id', 5],
  ['items[2].sku', undefined],
  ['constructor', undefined],
])('the path %s is read', (path, value) => {
  expect([valueAtSteps(ORDER, path.split('.')), findPathError(path)]).toEqual([value, undefined]);
});

test.each([
  '-at',
  'at desc',
  '$.at',
  '/at',
  'items[*].sku',
  'items.*.sku',
  'items[-1]',
  'items[0',
  'items[0]sku',
  '{{id}}',
  'a?.b',
  'a,b',
  'a ',
  'a..b',
])('the path %s has an error', (path) => expect(findPathError(path)).toBeDefined());

test('eachKey and a new index read brackets, and a stored index keeps its positions', () => {
  const text = JSON.stringify(ORDER);
  const stored = { prefix: '', fields: ['items[0].sku'] };
  expect(itemNameOf(text, 'items[0].sku')).toBe('tea');
  expect(positionOfValue(newIndexOf(stored), 'k', text)).toBe('5tea\0:k');
  expect(positionOfValue(stored, 'k', text)).toBe('1:k');
});
