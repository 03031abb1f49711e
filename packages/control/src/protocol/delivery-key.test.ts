import { expect, test } from 'vitest';
import { encodeDeliveryKey, mayBeRedelivered } from './delivery-key.ts';

test.each([
  ['unavailable', true],
  ['space-full', true],
  ['timeout', false],
])('after the failure %s, a repeat of an API call may run: %s', (type, mayRun) => {
  const deliveryKey = encodeDeliveryKey({ key: 'k', digests: new Map() });
  expect(mayBeRedelivered(deliveryKey, { failure: { type, detail: '' } })).toBe(mayRun);
});
