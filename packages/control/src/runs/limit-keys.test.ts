import { expect, test } from 'vitest';
import { limitKeysOf } from './limit-keys.ts';

const order = {
  items: ['tea', { id: 7 }],
  'odd[0]': 'own',
  headers: { accept: 'json', 'x-user': 'ann' },
  coupon: null,
  name: 'n',
};
const ports = new Map([
  ['order', { value: JSON.stringify(order) }],
  ['list', { value: '[["a", "b"]]' }],
  ['stored', { ref: 'orders/7' }],
  ['bare', { value: '{"headers": null}' }],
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
  ['order.coupon', undefined],
  ['order.headers.X-Other', undefined],
  ['bare.headers.X-User', undefined],
  ['absent.id', undefined],
  ['stored', 'orders/7'],
])('the key %s is %s', (key, value) => {
  const args = new Map([['take', ports]]);
  expect(limitKeysOf([{ key }], 'function', args)).toEqual([value]);
  expect(limitKeysOf([{ key: `take.${key}` }], 'dag', args)).toEqual([value]);
});

test('a long value gives a short key that still differs from the keys of other values', () => {
  const keyOf = (text: string) => {
    const args = new Map([['f', new Map([['id', { value: JSON.stringify(text) }]])]]);
    return limitKeysOf([{ key: 'id' }], 'function', args)[0];
  };
  const [first, second] = ['a', 'b'].map((end) => keyOf('x'.repeat(5_000) + end));
  expect([first === second, first.length < 300]).toEqual([false, true]);
});

test('a DAG whose node has received no arguments has no key', () => {
  expect(limitKeysOf([{ key: 'take.order' }], 'dag', new Map())).toEqual([undefined]);
});
