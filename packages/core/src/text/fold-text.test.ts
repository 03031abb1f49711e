import { expect, test } from 'vitest';
import { containing } from './fold-text.ts';

test.each([
  ['Ko\u0308ln', 'Köln'],
  ['KÖLN', 'Ko\u0308ln'],
  ['istanbul', 'İstanbul'],
  ['DİYARBAKIR', 'Diyarbakır'],
  ['ΟΔΟΣ', 'ΟΔΟΣΤΡΩΜΑ'],
  ['STRASSE', 'Straße'],
  ['straße', 'STRAẞE'],
  ['file 7', 'ﬁle\u00A0７'],
  ['city: “Oslo”', 'city: "Oslo"'],
  ["Ann's", 'Ann’s'],
  [' cart:7\t', 'CART:7'],
])('%j is found in %j', (typed, text) => {
  expect(containing(typed)(text)).toBe(true);
});

test.each([
  ['Ko', 'Ko\u0308ln'],
  ['Köln', 'Koln'],
])('%j is not found in %j, because the letters differ by more than case', (typed, text) => {
  expect(containing(typed)(text)).toBe(false);
});
