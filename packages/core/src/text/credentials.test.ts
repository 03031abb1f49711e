import { expect, test } from 'vitest';
import {
  maskCredentials,
  mayHaveCredential,
  replaceCredentials,
  replaceSealed,
  sealedMarkOf,
} from './credentials.ts';

const quoted = (text: string): string => JSON.stringify({ body: text });

test.each([
  '{"user":"ann","newPassword":"§"}',
  '{"headers":[["accept","*"],["set-cookie","§"]],"cookies":["§","§"]}',
  '{"Authorization": "Bearer §", "refresh_token": "§',
  'https://ann:§@example.org/?page=2&api_key=§&key=§',
  'user%5Bpassword%5D=§&name=ann',
  '--a\r\nContent-Disposition: form-data; name="passwd"\r\n\r\n§\r\n--a--',
  "got { clientSecret: '§' } and <Password>§</Password>",
  '{"credentials":{"user":"§","keys":["§",{"id":"§"}]},"id":"a","password":{"old":"§"}}',
  '{"tokens":["§"],"apiKeys":["§"],"passwordRepeat":"§","password_again":"§","homepageToken":"§"}',
  '[{"name":"password","value":"§"},{"value":"§","key":"token"},{"name":"city","value":"a"}]',
  '{"headers":{"Stripe-Key":"§","accept":"a"},"key":"a","more":{"headers":[["session","§"]]}}',
  'Error: wrong password: §\nAuthorization: Basic §\nCookie: §\nuser: ann',
  "{ pin: §, user: 'ann' }",
  `{"file":"${'a'.repeat(2 ** 20)}","password":"§"}`,
])('text %# is masked, however often it is quoted', (text) => {
  const [sent, shown] = ['s3-cr3t', '[masked]'].map((value) => text.replaceAll('§', value));
  for (const quote of [String, quoted, (one: string) => quoted(quoted(one))])
    for (const given of [sent, shown]) expect(maskCredentials(quote(given))).toBe(quote(shown));
});

test('ordinary fields and the names of secrets stay', () => {
  const text =
    '{"key":"a","author":"b","nextPageToken":"c","max_tokens":5,"fields":["password","email"],"token":"[secret T]",' +
    '"usage":{"tokens":{"input":4096}},"passwordChangedAt":"2020","pass":2,"shipping":"b","jwt":{"$ref":"k"}}';
  expect(maskCredentials(text)).toBe(text);
});

test('a number is masked as a string, and is a number again when it is unsealed', () => {
  const text = '{"pin":4711,"n":4712,"otp":[123456, 654321],"cvv":"123"}';
  const shown = '{"pin":"[masked]","n":4712,"otp":["[masked]", "[masked]"],"cvv":"[masked]"}';
  const values: string[] = [];
  const seal = (value: string) => sealedMarkOf(String(values.push(value) - 1).padStart(38, '0'));
  for (const quote of [String, quoted, (one: string) => quoted(quoted(one))]) {
    const sealed = quoted(replaceCredentials(quote(text), seal));
    expect([maskCredentials(quote(text)), maskCredentials(sealed)]).toEqual([
      quote(shown),
      quoted(quote(shown)),
    ]);
    expect(replaceSealed(sealed, (at) => values[Number(at)]!)).toBe(quoted(quote(text)));
  }
});

test('the id of a node is no name of a credential', () => {
  const text = '{"resetPassword":{"user":"ann","password":"a"}}';
  expect(maskCredentials(text, { isByNode: true })).toBe(text.replace('"a"', '"[masked]"'));
});

test('a name is found wherever it stands in a long text', () => {
  for (let length = 4_000; length < 4_200; length += 1)
    for (const filler of ['a', ':'])
      expect(maskCredentials(`{"a":"${filler.repeat(length)}","pin":1234}`)).toContain('[masked]');
});

test('the source of a pinned read is not suspected of being a credential', () => {
  const texts = ['[{"source":"pin","key":"a"}]', '{"source":"pin=1234"}', '["pin","1234"]'];
  expect(texts.map(mayHaveCredential)).toEqual([false, true, true]);
});
