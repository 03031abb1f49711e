import { countDeliveries } from '@stormglass/core';
import { expect, test } from 'vitest';
import { outcomeTexts, sentText } from './effect-texts.ts';

test.each([
  [{ status: 402 }, 'rejected', 'sent once', 'By pay. It got 402.', undefined],
  [
    { error: 'fetch-failed' },
    'not-sent',
    'tried once',
    'By pay. It ended with fetch-failed. It was not sent.',
    undefined,
  ],
  [
    { error: 'fetch-failed' },
    'unknown',
    'sent once',
    'By pay.',
    'It got no answer, so the service may have acted on it.',
  ],
  [
    { error: 'host-not-allowed' },
    'acted',
    'sent once',
    'By pay. It ended with host-not-allowed.',
    'It was carried out before that error.',
  ],
  [
    { status: 404 },
    'acted',
    'sent once',
    'By pay. It got 404.',
    'It was carried out before that error.',
  ],
])('the words for %j go by its delivery %s', (outcome, delivery, sent, facts, doubt) => {
  const outcomes = [{ ...outcome, count: 1 }];
  const request = {
    node: 'pay',
    count: 1,
    isSafe: false,
    outcomes,
    deliveries: countDeliveries([delivery]),
  };
  expect([sentText(request), outcomeTexts(request)]).toEqual([sent, { facts, doubt }]);
  expect(outcomeTexts({ ...request, isHarmless: true }).doubt).toBeUndefined();
});
