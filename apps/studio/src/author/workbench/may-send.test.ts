import { expect, test } from 'vitest';
import { maySend } from './may-send.ts';

test.each([
  ["export default (id, cloud) => cloud.put('seen', id)", false],
  ['export default (url) => fetch(url)', true],
  [
    "import Stripe from 'stripe'\nexport default (order) => new Stripe().charges.create(order)",
    true,
  ],
  ["exports.handler = require('./pay.js')", true],
  ["export { default } from './pay.js'", true],
  ["export default (order, cloud) => cloud.invoke('pay', { order })", true],
])('%j may send: %s', (source, expected) => expect(maySend(source)).toBe(expected));
