import fc from 'fast-check';
import { assert, expect, test } from 'vitest';
import { chipsInForm } from '../../base/document/forms.ts';
import { readCurl } from '../library/curl/read-curl.ts';
import { formOfCurl } from './curl-form.ts';
import { withHeldTokens } from './paste-curl.ts';
import { tokensIn } from './tokens.ts';
import { cases } from '../edits/testkit/cases.ts';

function formOf(command: string) {
  const read = readCurl(command);
  assert(typeof read !== 'string');
  return formOfCurl(read);
}

const RANDOM = 'q7Zk2LmP9xWv4RtY8nBc1HdF';

test('likely tokens in the URL, the headers and the body stay out of the form', () => {
  const form = formOf(
    `curl 'https://api.pay.example/hooks/T0AAA/${RANDOM}?api_key=made%2Bup-in-query&page=2' -H 'Authorization: Bearer made-up-in-header' -H 'Accept: text/csv' --json '{"a": [{"client_secret": "made-up-in-body"}], "author": "Ann"}'`,
  );
  expect(tokensIn(form).map(({ value }) => value)).toEqual([
    RANDOM,
    'made+up-in-query',
    'made-up-in-header',
    'made-up-in-body',
  ]);
  const held = withHeldTokens(form);
  expect(chipsInForm(held).filter((chip) => '$token' in chip)).toHaveLength(4);
  expect(JSON.stringify(held)).not.toMatch(/made|q7Zk/u);
  expect(JSON.stringify(held)).toMatch(/T0AAA.*page=2.*text\/csv.*Ann/u);
});

test('data that looks like a chip stays data', () => {
  expect(chipsInForm(formOf(`curl a.example --json '{"a": {"$secret": "KEY"}}'`))).toEqual([]);
});

test.each<[string, boolean[]]>([
  [`a.example --json '{"project": {"key": "SHOP"}, "token_type": "client_credentials"}'`, []],
  ['"a.example?sort_key=created_at&key=customer-reference-number"', []],
  ['a.example/v2/getCustomerOrdersByIdV2/2027-01-02T10:00:00Z/claims-3-5-report-20241022', []],
  ["a.example -H 'X-Api-Key: demo' -d password=hunter2", [false, false]],
  ["my-own-shop-name.example -H 'X-Auth: my-own-shop-name'", [false]],
  ['a.example/orders/123e4567-e89b-12d3-a456-426614174abc/cus_NffrFeUfNV2Hib', [false, false]],
  [`a.example -d user=${RANDOM}`, [false]],
  [`a.example?key=${RANDOM}`, [true]],
  ['a.example/bot123456:ABC-DEF1234ghIkl-zyx57W2v1u123ew11/sendMessage', [true]],
  ['a.example -u sk_test_0123456789:', [true]],
  ["a.example -d 'client_secret=made-up-0123456789&user=ann@a.example'", [true]],
])('the texts of %s that may be tokens are likely: %j', (command, likely) => {
  expect(tokensIn(formOf(`curl ${command}`)).map(({ isLikely }) => isLikely)).toEqual(likely);
});

const QUOTINGS: readonly ((text: string) => string)[] = [
  (text) => `'${text.replaceAll("'", String.raw`'\''`)}'`,
  (text) => `"${text.replaceAll(/["\\$`]/gu, String.raw`\$&`)}"`,
  (text) => `$'${text.replaceAll(/['\\]/gu, String.raw`\$&`).replaceAll('!', String.raw`\041`)}'`,
  // Chrome, for cmd.
  (text) =>
    `^"${text
      .replaceAll(/(\\*)"/gu, String.raw`$1$1\"`)
      .replaceAll(/[^\w\s]/gu, '^$&')
      .replaceAll(/%(?=\w)/gu, '%^')}^"`,
];

test('any JSON comes through a shell’s quotes and the form as it was', () => {
  const text = fc.string({ unit: fc.constantFrom(...'a1 \n"\'\\$`^%!&|{}[],:é'.split('')) });
  const { value } = fc.letrec((tie) => ({
    value: fc.oneof(
      { maxDepth: 3 },
      text,
      fc.integer(),
      fc.constant(null),
      fc.array(tie('value')),
      fc.dictionary(text, tie('value')),
    ),
  }));
  fc.assert(
    fc.property(value, fc.constantFrom(...QUOTINGS), (sample, quoted) => {
      const json = JSON.stringify({ sample });
      const { body } = formOf(`curl a.example --json ${quoted(json)}`);
      expect(JSON.stringify(body)).toBe(json);
    }),
    { numRuns: cases(200) },
  );
});
