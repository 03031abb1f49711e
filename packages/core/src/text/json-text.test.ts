import fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseJsonText } from './json-text.ts';

test('whatever JSON.stringify writes is accepted, and an error after it is found at its position', () => {
  fc.assert(
    fc.property(fc.json(), (text) => {
      expect(parseJsonText(text)).toEqual({ ok: true, value: JSON.parse(text) });
      expect(parseJsonText(`[${text},\n?]`)).toMatchObject({
        reason: expect.stringContaining('line 2, column 1 '),
      });
    }),
    { seed: 1, numRuns: 500 },
  );
});

test.each([
  '9007199254740992',
  '1000000000000000000000000',
  '9.9999999999999992e+22',
  '0.12345678901234567890',
  '"9007199254740993"',
])('%s is read', (text) => {
  expect(parseJsonText(text).ok).toBe(true);
});

test.each([
  ['9007199254740993', 'would become 9007199254740992'],
  ['[-7615917337495251231.0]', 'send it as text'],
  ['7.615917337495251231e18', 'send it as text'],
  ['9223372036854775808', 'send it as text'],
  ['1e400', 'beyond ±1.8e308'],
  ['{"a": [1,\n]}', 'line 1, column 9 has a comma after the last item'],
  ['{\r\n // why\r\n}', 'line 2, column 2 has a comment'],
  ['```json\n{}\n```', 'a Markdown fence'],
  ['{}\n{}', 'JSON Lines'],
  ['{“a”: 1}', 'straight double quotes'],
  ['{a: 1}', 'instead of a name in double quotes'],
  ['[\u00A01]', 'U+00A0'],
  ['"C:\\Users"', 'column 4 has a backslash'],
  ['[[1]', 'an unexpected end'],
  [' ', 'is empty'],
])('%j: %s', (text, reason) => {
  expect(parseJsonText(text)).toMatchObject({ ok: false, reason: expect.stringContaining(reason) });
});
