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
