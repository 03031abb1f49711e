import { expect, test } from 'vitest';
import { betterNameOf } from './card-names.ts';
import { entryOf } from '../../base/blocks/kinds/table.ts';

const request = (method: string, url: string) => ({ block: 'request', method, url });

test.each([
  [{ block: 'get', key: 'cart' }, 'get-cart'],
  [{ block: 'put', key: { $text: ['order:', { $field: 'request.id' }] } }, 'put-order'],
  [{ block: 'put', key: 'shop:orders:2027:Zürich' }, 'put-2027-Zurich'],
  [{ block: 'put', key: '注文' }, undefined],
  [{ block: 'if', conditions: [{ left: { $field: 'request.total' } }] }, 'if-total'],
  [request('POST', 'http://127.0.0.1:22100/charge'), 'post-charge'],
  [request('POST', 'http://127.0.0.1:22100/hold/7?a=b'), 'post-hold'],
  [request('GET', 'https://api.pay.example'), 'get-pay'],
  [request('GET', ''), undefined],
])('a new block with %j is called %s', (form, name) => {
  expect(betterNameOf({ id: `${entryOf(form).firstName}2`, form })).toBe(name);
  expect(betterNameOf({ id: 'mine', form })).toBeUndefined();
});

test('the name of a Respond follows its status', () => {
  const form = { block: 'respond', status: 502 };
  const names = ['respond-200', 'respond-200-2', 'respond-502-2', 'respond-late'];
  expect(names.map((id) => betterNameOf({ id, form }))).toEqual([
    'respond-502',
    'respond-502',
    undefined,
    undefined,
  ]);
});
