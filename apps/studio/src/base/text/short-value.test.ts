import { expect, test } from 'vitest';
import { shortValue } from './short-value.ts';

test.each([
  ['1', '1'],
  ['[1,2]', '[1,2]'],
  ['{"seats":1,"a b":"x\\":"}', '{seats:1,"a b":"x\\":"}'],
  ['["ann-1-hello","ann-2-storm"]', '[…"ann-2-storm"]'],
  ['["a list that the event has cut","in the', '["a list that the event…'],
  [`"${'🌧'.repeat(30)}"`, `"${'🌧'.repeat(22)}…`],
])('%s is shown as %s', (preview, text) => {
  expect(shortValue(preview)).toBe(text);
});
