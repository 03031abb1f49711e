import { unsignedPlaceholderOf } from '@stormglass/core';
import type { FetchRequest } from '@stormglass/runtime';
import { expect, test } from 'vitest';
import { requestRecordOf } from './request-record.ts';

const TOKEN = unsignedPlaceholderOf('main', 'PAY_TOKEN');
const VALUE = 'tok_9f8e7d6c5b4a';
const masks = {
  inText: (_id: string, text: string) => text.replaceAll(VALUE, '[secret READ]'),
  dropsBodies: () => false,
};

const recordOf = (request: Partial<FetchRequest>) =>
  requestRecordOf(
    'run',
    {
      ...{ method: 'POST', url: 'https://pay.example/charge', headers: [] },
      ...{ isBase64Encoded: false, redirect: 'follow', ...request },
    },
    masks,
  );

test.each([
  ['Authorization', `Bearer ${TOKEN}`, 'Bearer [secret PAY_TOKEN]'],
  ['authorization', 'Bearer typed-in', 'Bearer [masked]'],
  ['authorization', 'typed in', '[masked]'],
  ['authorization', `Basic ${btoa(`ann:${TOKEN}`)}`, 'Basic [masked]:[secret PAY_TOKEN]'],
  ['authorization', `Basic ${btoa('ann:pw')}`, 'Basic [masked]'],
  ['x-api-key', VALUE, '[secret READ]'],
  ['cookie', `a=b; sid=${TOKEN}`, '[masked]=[masked]; [masked]=[secret PAY_TOKEN]'],
  ['idempotency-key', 'order-7', 'order-7'],
  ['x-note', `by ${TOKEN}`, 'by [secret PAY_TOKEN]'],
])('the header %s: %s is kept as %s', (name, value, kept) => {
  expect(recordOf({ headers: [[name, value]] }).headers).toEqual([[name.toLowerCase(), kept]]);
});

test('credentials in the query and the body are masked, and other data stays as it was written', () => {
  const url = `https://u:pw@a.example/${TOKEN}?q=a%20b&key=abc&access_token=${TOKEN}#f`;
  expect(recordOf({ url }).url).toBe(
    'https://[masked]@a.example/[secret PAY_TOKEN]?q=a%20b&key=[masked]&access_token=[secret PAY_TOKEN]#f',
  );
  const json = (password: string) =>
    `{"id": 9007199254740993, "key":"order:1","max_tokens":5,"user":{"password": "${password}"}}`;
  expect(recordOf({ body: json(String.raw`a\"b`) }).body).toBe(json('[masked]'));
  const typed = (type: string, body: string) =>
    recordOf({ headers: [['content-type', type]], body }).body;
  expect(typed('application/x-www-form-urlencoded', 'a=1&client_secret=s&u%5Bpassword%5D=p')).toBe(
    'a=1&client_secret=[masked]&u%5Bpassword%5D=[masked]',
  );
  const part = (value: string) =>
    `--b\r\nContent-Disposition: form-data; name="password"\r\n\r\n${value}\r\n--b--`;
  expect(typed('multipart/form-data; boundary=b', part('p'))).toBe(part('[masked]'));
});

test('a header that the server does not send is not in the record', () => {
  expect(recordOf({ headers: [['Host', 'other.example']] }).headers).toEqual([]);
});

test('a large request is cut between characters, and no part of a secret stays', () => {
  const euros = recordOf({ body: '€'.repeat(50_000) });
  expect(euros).toMatchObject({ body: '€'.repeat(5_461), bodyBytes: 150_000, truncated: ['body'] });
  expect(recordOf({ body: 'a'.repeat(16_384) })).not.toHaveProperty('truncated');
  expect(recordOf({ body: `${' '.repeat(16_378)}${VALUE}` }).body?.trim()).toBe('[secre');
  const long = 'x'.repeat(9_000);
  const headers: FetchRequest['headers'] = [
    ['a', long],
    ['b', 'c'],
  ];
  expect(recordOf({ url: `https://a.example/${long}`, headers })).toMatchObject({
    headers: [['a', long.slice(0, 8_191)]],
    truncated: ['url', 'headers'],
  });
});

test('a binary body is recorded as text, so that secrets in it can be masked', () => {
  const ofBytes = (bytes: Buffer) =>
    recordOf({ body: bytes.toString('base64'), isBase64Encoded: true });
  const text = ofBytes(Buffer.from('€'.repeat(20_000)));
  expect(text).toMatchObject({ bodyBytes: 60_000, truncated: ['body'] });
  expect(text).not.toHaveProperty('isBinary');
  expect(ofBytes(Buffer.concat([Buffer.of(255), Buffer.from(VALUE)]))).toMatchObject({
    body: '\uFFFD[secret READ]',
    bodyBytes: 17,
    isBinary: true,
  });
});
