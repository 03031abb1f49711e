import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readMultipart, readUrlEncoded } from './read-form.ts';

const FORM = 'application/x-www-form-urlencoded';
const shown = (read) => (read.ok ? read.value : read.failure.detail);
const latin1 = (text: string) => Buffer.from(text, 'latin1');

test.each([
  [
    'tag=J%C3%B6rg+a%3Db=c&&x',
    '',
    [
      ['tag', 'Jörg a=b=c'],
      ['x', ''],
    ],
  ],
  [
    'tag=J%F6rg+a%3Db=c&&x',
    '; charset=ISO-8859-1',
    [
      ['tag', 'Jörg a=b=c'],
      ['x', ''],
    ],
  ],
  [
    'tag=J\xF6rg',
    '',
    'The form has bytes that are not valid in utf-8. State their charset in the Content-Type.',
  ],
  ['t=%93%FA', '; charset="Shift_JIS"', [['t', '日']]],
  [
    'charset=koi8-r&t=%C4%C1',
    '',
    [
      ['charset', 'koi8-r'],
      ['t', 'да'],
    ],
  ],
  [
    'charset=koi8-r&t=%C3%B6',
    '',
    [
      ['charset', 'koi8-r'],
      ['t', 'ö'],
    ],
  ],
  [
    'tag=J%F6rg',
    '; charset=utf-8',
    'The form has bytes that are not valid in utf-8. State their charset in the Content-Type.',
  ],
  ['tag=J%F6rg', '; charset=martian', 'The form has the unknown charset martian.'],
])('the form %s%s', (body, parameters, expected) => {
  expect(shown(readUrlEncoded(latin1(body), FORM + parameters))).toEqual(expected);
});

const file = (name: string, type: string, text: string) => [
  ['f', { name, type, bytes: Uint8Array.from(latin1(text)) }],
];

test.each([
  ['\r\nContent-Type: text/plain; charset=ISO-8859-1', 'J\xF6rg', [['f', 'Jörg']]],
  ['\r\nContent-Type: application/json', '{}', [['f', '{}']]],
  ['\r\nContent-Type: image/jpeg', '\xFF\xD8', file('', 'image/jpeg', '\xFF\xD8')],
  ['; filename="12\\" pipe.txt"', 'a', file('12" pipe.txt', 'text/plain', 'a')],
  ['; filename="C:\\a; b\\"', 'a', file('C:\\a; b\\', 'text/plain', 'a')],
  ["; filename*=UTF-8''%C3%B6.txt", '', file('ö.txt', 'text/plain', '')],
  ['', 'a\r\n--b\r\nX: 1\r\n\r\nb', 'A part of the form has no name.'],
])('a part with %j', (head, content, expected) => {
  const body = `--b\r\nContent-Disposition: form-data; name="f"${head}\r\n\r\n${content}\r\n--b--\r\n`;
  expect(shown(readMultipart(latin1(body), 'multipart/form-data; boundary=b'))).toEqual(expected);
});

test('a form as browsers send it is read as Node reads it', async () => {
  const name = fc.string({ unit: fc.constantFrom('a', 'ö', '"', '\\', ';', '=', ' ', '\n') });
  const entry = fc.tuple(name, fc.string({ unit: 'grapheme' }), fc.option(name));
  await fc.assert(
    fc.asyncProperty(fc.array(entry, { maxLength: 3 }), async (entries) => {
      const form = new FormData();
      for (const [field, value, fileName] of entries) {
        if (fileName === null) form.append(field, value);
        else form.append(field, new Blob([value]), `f${fileName}`);
      }
      const sent = new Response(form);
      const read = readMultipart(
        Buffer.from(await sent.clone().bytes()),
        sent.headers.get('content-type'),
      );
      const expected = [...(await sent.formData())].map(([field, value]) => [
        field,
        typeof value === 'string' ? value : { name: value.name, type: value.type },
      ]);
      expect(shown(read)).toMatchObject(expected);
    }),
  );
});
