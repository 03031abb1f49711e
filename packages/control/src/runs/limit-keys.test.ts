import { expect, test } from 'vitest';
import { limitKeysOf } from './limit-keys.ts';

const order = {
  items: ['tea', { id: 7 }],
  'odd[0]': 'own',
  headers: { 'x-user': 'ann' },
  name: 'n',
};
const ports = new Map([
  ['order', { value: JSON.stringify(order) }],
  ['list', { value: '[["a", "b"]]' }],
]);

test.each([
  ['order.items[0]', 'tea'],
  ['order.items.0', 'tea'],
  ['order.items[1].id', '7'],
  ['order.items[2]', undefined],
  ['list[0][1]', 'b'],
  ['order.odd[0]', 'own'],
  ['order.headers.X-User', 'ann'],
  ['order.headers["X-User"]', 'ann'],
  ["order['name']", 'n'],
  ['order.Name', undefined],
])('the key %s is %s', (key, value) => {
  const args = new Map([['take', ports]]);
  expect(limitKeysOf([{ key }], 'function', args)).toEqual([value]);
  expect(limitKeysOf([{ key: `take.${key}` }], 'dag', args)).toEqual([value]);
});
