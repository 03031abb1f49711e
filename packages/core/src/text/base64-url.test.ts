import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Base64UrlWriter, fromBase64Url, toBase64Url } from './base64-url.ts';

test.each([
  ['', ''],
  ['a', 'YQ'],
  ['~~~???', 'fn5-Pz8_'],
  ['\uFEFFé😀', '77u_w6nwn5iA'],
])('%j is %j', (text, encoded) => {
  expect([toBase64Url(text), fromBase64Url(encoded)]).toEqual([encoded, text]);
});

test.each([
  ['padding', 'YQ=='],
  ['surplus bits', 'YR'],
  ['a surplus character', 'YWJjZ'],
  ['a space', 'Y Q'],
  ['the other alphabet', 'fn5+Pz8/'],
  ['an overlong sequence of UTF-8', 'wIA'],
  ['a truncated sequence of UTF-8', 'ww'],
])('text with %s is refused', (_what, encoded) => {
  expect(fromBase64Url(encoded)).toBeUndefined();
});

test('text that is written in parts is encoded as a whole', () => {
  const part = fc.tuple(fc.string({ unit: 'binary' }), fc.nat(500));
  fc.assert(
    fc.property(fc.array(part), (repeated) => {
      const parts = repeated.map(([text, times]) => text.repeat(times));
      const writer = new Base64UrlWriter();
      for (const one of parts) writer.add(one);
      expect(fromBase64Url(writer.end())).toBe(parts.join(''));
    }),
  );
});
