import { expect, test } from 'vitest';
import { maskCredentials } from './credentials.ts';

const quoted = (text: string): string => JSON.stringify({ body: text });

test.each([
  '{"user":"ann","newPassword":"§"}',
  '{"headers":[["accept","*"],["set-cookie","§"]],"cookies":["§","§"]}',
  '{"Authorization": "Bearer §", "refresh_token": "§',
  'https://ann:§@example.org/?page=2&api_key=§&key=§',
  'user%5Bpassword%5D=§&name=ann',
  '--a\r\nContent-Disposition: form-data; name="passwd"\r\n\r\n§\r\n--a--',
  "got { clientSecret: '§' } and <Password>§</Password>",
])('%j is masked, however often it is quoted', (text) => {
  const [sent, shown] = ['s3-cr3t', '[masked]'].map((value) => text.replaceAll('§', value));
  for (const quote of [String, quoted, (one: string) => quoted(quoted(one))])
    expect(maskCredentials(quote(sent))).toBe(quote(shown));
});

test('ordinary fields and the names of secrets stay', () => {
  const text =
    '{"key":"a","author":"b","nextPageToken":"c","max_tokens":5,"fields":["password","email"],"token":"[secret T]"}';
  expect(maskCredentials(text)).toBe(text);
});
