import { expect, test } from 'vitest';
import { fixedKeysOf } from './fixed-key.ts';

const request = (key: unknown) => ({
  block: 'request',
  method: 'POST',
  url: 'https://pay.example/',
  headers: { 'PayPal-Request-Id': key },
});

test('a fixed key is found in a form, also inside a For each', () => {
  const row = [
    { ...request('1'), id: 'inner' },
    { ...request({ $item: 'id' }), id: 'own' },
  ];
  const nodes = [
    { id: 'fixed', function: 'blockRequest', arguments: { form: request('1') } },
    { id: 'fresh', function: 'blockRequest', arguments: { form: request({ $run: 'key' }) } },
    { id: 'each-item', function: 'blockRow', arguments: { form: { block: 'row', row } } },
  ];
  expect(fixedKeysOf({ nodes, edges: [] }).map(({ node }) => node)).toEqual(['fixed', 'inner']);
});
