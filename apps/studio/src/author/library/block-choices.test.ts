import { expect, test } from 'vitest';
import { blockNameOf } from '../../base/picture/block-look.ts';
import { keyChoices, requestChoices } from './block-choices.ts';

const get = { id: 'get2', function: 'getKey', arguments: { key: 'gift:$&' } };
const keysFor = (...given: Parameters<typeof keyChoices>) =>
  keyChoices(...given).map(({ defaults }) => defaults['key']);

test('Enter alone takes the typed key, else that of the last block, else a first one', () => {
  expect(keysFor('gi', [get], ['gift:bo'])).toEqual(['gi', 'gift:$&', 'gift:bo', undefined]);
  expect(keysFor('', [get], [])).toEqual(['gift:$&', undefined]);
  expect(keysFor('', [], [])).toEqual(['jar', undefined]);
});

test.each([
  ['pay.example/a', 'GET', 'https://pay.example/a'],
  ['post 127.0.0.1:8080/pay', 'POST', 'http://127.0.0.1:8080/pay'],
  ['http://a.example', 'GET', 'http://a.example'],
  ['', 'GET', undefined],
])('the request %j is first offered as %s %s', (text, method, url) => {
  expect(requestChoices(text)[0]?.defaults).toEqual({ method, url });
});

test.each([
  ['get', { key: 'cart' }, 'get-cart'],
  ['put', { key: 'order:' }, 'put-order'],
  ['put', { key: 'shop:orders:2027:Zürich' }, 'put-2027-Zurich'],
  ['put', { key: '注文' }, 'put'],
  ['request', { method: 'POST', url: 'http://127.0.0.1:22100/charge' }, 'post-charge'],
  ['request', { method: 'POST', url: 'http://127.0.0.1:22100/hold/7?a=b' }, 'post-hold'],
  ['request', { method: 'GET', url: 'https://api.pay.example' }, 'get-pay'],
  ['request', { method: 'GET' }, 'get-url'],
] as const)('the block %s with %j is called %s', (block, fixed, name) => {
  expect(blockNameOf(block, fixed)).toBe(name);
});
