// Bodies whose text would be too large as JSON.
import { expect, test } from 'vitest';
import { readContent } from './read-content.ts';

const WHOLE = { isParsed: true, fields: [], needsWhole: true, needsRaw: false, keyPath: undefined };
const read = (bytes: Buffer, contentType: string, asked = {}) =>
  readContent({ ...WHOLE, bytes, contentType, jsonBytesMax: 100, ...asked });
const ZEROS = Buffer.alloc(30);
const LETTERS = Buffer.alloc(30, 'a');
const RAW = { needsWhole: false, needsRaw: true };

test.for(['application/x-tar', ''])(
  'a body of the type "%s" does without a string that has no room',
  (type) => {
    const body = JSON.stringify({ $bytes: ZEROS.toString('base64') });
    expect(read(ZEROS, type)).toMatchObject({ value: { body, text: undefined } });
    expect(read(ZEROS, type, RAW)).toMatchObject({ value: { raw: { isBase64: true } } });
    expect(read(LETTERS, type)).toMatchObject({ value: { text: `"${LETTERS.toString()}"` } });
  },
);

test('a string that has no room is refused, unless nothing takes it', () => {
  const refused = { failure: { type: 'body-too-large' } };
  expect([read(ZEROS, 'text/plain'), read(ZEROS, 'text/plain', RAW)]).toMatchObject([
    refused,
    refused,
  ]);
  expect(read(ZEROS, 'text/plain', { needsWhole: false })).toMatchObject({ ok: true });
  expect(read(LETTERS, 'text/plain')).toMatchObject({ ok: true });
});

const FORM = 'application/x-www-form-urlencoded';
const PART = '--b\r\ncontent-disposition: form-data; name="a"\r\n\r\n1\r\n';

test.for([
  ['objects', 'application/json', 999_999, (count) => `[${'{},'.repeat(count - 1)}{}]`],
  ['items', 'application/json', 2_000_001, (count) => `[${'0,'.repeat(count - 1)}"{,["]`],
  ['fields', FORM, 100_000, (count) => `${'a=1&'.repeat(count - 1)}a=1`],
  ['parts', 'multipart/form-data; boundary=b', 10_000, (count) => `${PART.repeat(count)}--b--`],
])('a body with too many %s is refused, unless nothing parses it', ([, type, count, textOf]) => {
  const asked = { needsWhole: false, jsonBytesMax: Infinity };
  const tooLarge = Buffer.from(textOf(count + 1));
  expect(read(Buffer.from(textOf(count)), type, asked).ok).toBe(true);
  expect(read(tooLarge, type, asked)).toMatchObject({
    failure: {
      type: 'body-too-large',
      detail: expect.stringMatching(/at most [\d,]+ .* in parts/u),
    },
  });
  expect(read(tooLarge, type, { ...asked, isParsed: false }).ok).toBe(true);
});
