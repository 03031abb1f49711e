import { expect, test } from 'vitest';
import { cacheAddress, executorAddress, parseAddress, SCHEDULER } from './address.ts';

test('an address splits into role and id, and the id may contain slashes', () => {
  expect(parseAddress(cacheAddress('w1'))).toEqual({ role: 'cache', id: 'w1' });
  expect(parseAddress(executorAddress('w1/e0'))).toEqual({ role: 'executor', id: 'w1/e0' });
  expect(parseAddress(SCHEDULER)).toEqual({ role: 'scheduler', id: '' });
});
