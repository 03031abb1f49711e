import type { TrafficKey } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { defaultKeyOf } from './key-versions.ts';

const read = (key: string): TrafficKey => ({
  ...{ key, reads: 1, readsPerSecond: 1 },
  ...{ updates: 0, lostUpdates: 0, caches: [] },
});

test('Live follows a counter or an updated key, rather than a hotter key that is only read', () => {
  const price = read('price');
  const stock = { ...read('stock'), updates: 3 };
  const sold = { ...read('sold'), store: { etag: 'e1', version: { 'w1.1': 1 }, shares: [] } };
  expect(defaultKeyOf([price, sold, stock])).toBe(sold);
  expect(defaultKeyOf([price, stock, sold])).toBe(stock);
  expect(defaultKeyOf([price, read('customer')])).toBe(price);
});
