import { expect, test } from 'vitest';
import { plainValueOf } from '../../base/document/templates.ts';
import { readCurl } from './read-curl.ts';

function plainly(command: string) {
  const read = readCurl(command);
  if (typeof read === 'string') return read;
  const { method, url, headers, body } = read;
  return [method, url, plainValueOf({ members: headers }), body && plainValueOf(body)];
}

const FORM = { 'Content-Type': 'application/x-www-form-urlencoded' };

test.each([
  ['curl pay.example/a', ['GET', 'https://pay.example/a', {}, undefined]],
  [
    `$ curl -sSX PUT "https://pay.example/a?b=1" \\\n -H 'Content-Type: application/json' \\ -H "X-Note: \\"a\\"" -d '{"a": {"b": [1]}}' | jq .`,
    ['PUT', 'https://pay.example/a?b=1', { 'X-Note': '"a"' }, { a: { b: [1] } }],
  ],
  [
    'curl https://pay.example/charges -u sk_1: -d amount=20 --data-urlencode "note=a&b"',
    [
      'POST',
      'https://pay.example/charges',
      { Authorization: 'Basic c2tfMTo=', ...FORM },
      { amount: '20', note: 'a&b' },
    ],
  ],
  [
    String.raw`curl 'http://a.example' --data-raw $'{"a":"it\'s \u00e9"}' --compressed`,
    ['POST', 'http://a.example', {}, { a: "it's é" }],
  ],
  [
    String.raw`curl a.example/#top -H 'X-Unit: $USD' -u 'a:b$c' -d "fee=\$5 or 4$" # a comment`,
    [
      'POST',
      'https://a.example/#top',
      { 'X-Unit': '$USD', Authorization: 'Basic YTpiJGM=', ...FORM },
      { fee: '$5 or 4$' },
    ],
  ],
  ['curl -G a.example -d q=1', ['GET', 'https://a.example?q=1', {}, undefined]],
  ['curl a.example -d a=1 -d a=2', ['POST', 'https://a.example', FORM, 'a=1&a=2']],
])('%s', (command, request) => {
  expect(plainly(command)).toEqual(request);
});

test.each([
  ["curl 'a.example", /quote/u],
  ['curl a.example -F file=@a.png', /option -F/u],
  ['curl a.example -d @order.json', /from a file/u],
  ['curl a.example --data-urlencode msg@note.txt', /from a file/u],
  ['curl a.example -H @headers.txt', /from a file/u],
  ['curl "a.example?api_key=$API_KEY"', /of the shell/u],
  ['curl a.example -d token=$token', /of the shell/u],
  ['curl a.example -u "$USER:"', /of the shell/u],
  ['curl a.example -H "Authorization: Bearer $(cat token)"', /of the shell/u],
  ['curl a.example -H "Authorization: Bearer `cat token`"', /of the shell/u],
  [`curl a.example -d '{"id":12345678901234567890}'`, /^The body/u],
  ['curl -X POST', /one URL/u],
  ['curl a.example --json "{a"', /^The body/u],
])('%s is refused', (command, reason) => {
  expect(readCurl(command)).toMatch(reason);
});

test.each(['$token', '${token}'])('%s in a header names a secret', (variable) => {
  expect(readCurl(`curl a.example -H "X-Key: ${variable}/1"`)).toMatchObject({
    headers: [['X-Key', { text: ['', { secret: 'token' }, '/1'] }]],
  });
});

test('a variable in a header is a secret, and one idempotency key for all runs is left out', () => {
  expect(
    readCurl('curl a.example -H "Authorization: Bearer $PAY_KEY" -H "Idempotency-Key: 1"'),
  ).toMatchObject({
    headers: [['Authorization', { text: ['Bearer ', { secret: 'PAY_KEY' }, ''] }]],
    notes: [expect.stringContaining('Idempotency-Key')],
  });
});
