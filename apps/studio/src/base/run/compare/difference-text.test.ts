import { expect, test } from 'vitest';
import { contrastOf, cutText } from './difference-text.ts';

test.for([
  ['ticket 4463', 'ticket 4760', 'ticket 4463', 'ticket 4760'],
  [`${'the same '.repeat(20)}one`, `${'the same '.repeat(20)}two`, '…e same one', '…e same two'],
])('a contrast shows where two texts differ', ([a, b, shownA, shownB]) => {
  const fields = [{ path: '', a, b }];
  const contrast = contrastOf({
    node: 'f',
    kind: 'result',
    state: 'differs',
    a: {},
    b: {},
    fields,
  });
  expect([cutText(contrast.a), cutText(contrast.b)]).toEqual([shownA, shownB]);
});
