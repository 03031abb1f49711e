import fc from 'fast-check';
import { assert, expect, test } from 'vitest';
import { RUN_KEY, type Template } from '../../../base/document/templates.ts';
import { blockNameOf } from '../../../base/picture/block-look.ts';
import { curlChoice } from '../../library/block-choices.ts';
import { argumentsWith } from '../../library/block-texts.ts';
import { readCurl } from '../../library/curl/read-curl.ts';
import { fixedKeyIn } from '../../../base/document/fixed-key.ts';
import { bracedIn, errorOf, formOfBlock, formOfCurl, textsOfForm } from './block-form.ts';
import { tokensIn, withSecrets } from './tokens.ts';

const ID = { port: 'fields', path: ['id'] };
const formWith = (ports: Record<string, Template>) => new Map(Object.entries(ports));

test.each([
  ['500'],
  [500],
  [null],
  ['a\nb'],
  [''],
  [{ a: '1', b: [1], c: { d: true }, e: '' }],
  [{ $ref: 'k' }],
  [[[], [{ a: ['', '1', 1] }], null]],
  [{ '': 1, ' a': 2 }],
])('the value %j comes back from the form as it was', (value) => {
  const node = { id: 'put', function: 'putKey', arguments: { key: '17', value } };
  expect(argumentsWith(node, textsOfForm(formOfBlock(node, ['key', 'value'])))).toEqual(
    node.arguments,
  );
});

test.each<[Record<string, Template>, RegExp]>([
  [{ url: { text: ['https://pay.example', ID] } }, /part of the host/u],
  [{ url: { text: ['', ID] } }, /part of the host/u],
  [{ method: { text: ['GET'] }, body: { members: [] } }, /GET has no body/u],
  [{ body: { text: ['{"id": ', ID, '}'] } }, /Choose Object/u],
  [{ body: { members: [['messages', { text: ['[{"content": "', ID, '"}]'] }]] } }, /inside JSON/u],
  [{ value: { items: [{ text: ['[1, ', ID, ']'] }] } }, /inside JSON/u],
  [{ headers: { members: [['', { text: [ID] }]] } }, /needs a name/u],
  [{ headers: { members: [['a b', { text: ['1'] }]] } }, /cannot be called/u],
  [{ body: { members: [['id', { text: ['12345678901234567890'] }]] } }, /^A value of body/u],
])('%j cannot be kept', (ports, reason) => {
  expect(errorOf(formWith(ports))).toMatch(reason);
});

test('a name in braces is pointed out', () => {
  expect(bracedIn(formWith({ key: { text: ['order:{{ id }}'] } }))).toBe('{{ id }}');
  expect(bracedIn(formWith({ key: { text: ['order:', ID] } }))).toBeUndefined();
});

test.each<[Template]>([
  [
    {
      members: [
        ['a', { items: [{ members: [['b', { text: ['Sum up: ', ID] }]] }, { value: [1] }] }],
      ],
    },
  ],
  [{ text: ['[urgent] ', ID] }],
  [{ text: ['Hello,\n', ID, ' "\\'] }],
  [{ text: ['"', ID, '"'] }],
  [{ text: ['', ID] }],
])('the template %j comes back from the form as it was', (value) => {
  const node = {
    id: 'put',
    function: 'putKey',
    arguments: { value: { $template: true }, templates: { value } },
  };
  const form = formOfBlock(node, ['value']);
  expect(errorOf(form)).toBeUndefined();
  expect(argumentsWith(node, textsOfForm(form))).toEqual(node.arguments);
});

test('a field inside the quotes of a text leaves its escapes what they were', () => {
  const form = formWith({ body: { text: [String.raw`"Hello,\n`, ID, '"'] } });
  expect(textsOfForm(form).get('body')).toEqual({ text: ['Hello,\n', ID] });
});

function textsOf(command: string) {
  const read = readCurl(command);
  assert(typeof read !== 'string');
  return textsOfForm(formOfCurl(read));
}

const RANDOM = 'q7Zk2LmP9xWv4RtY8nBc1HdF';

test('tokens in the URL, the headers and the body become secrets with free names', () => {
  const texts = textsOf(
    `curl 'https://api.pay.example/hooks/T0AAA/${RANDOM}?api_key=made%2Bup-in-query&page=2' -H 'Authorization: Bearer made-up-in-header' -H 'Accept: text/csv' --json '{"a": [{"client_secret": "made-up-in-body"}], "author": "Ann"}'`,
  );
  const tokens = tokensIn(texts, ['PAY_TOKEN']);
  expect(tokens.map(({ secret, value, isLikely }) => [secret, value, isLikely])).toEqual([
    ['PAY_TOKEN2', RANDOM, true],
    ['PAY_TOKEN3', 'made+up-in-query', true],
    ['PAY_TOKEN4', 'made-up-in-header', true],
    ['PAY_TOKEN5', 'made-up-in-body', true],
  ]);
  const kept = JSON.stringify([...withSecrets(texts, tokens)]);
  expect(kept).not.toMatch(/made|q7Zk/u);
  expect(kept).toMatch(/T0AAA.*page=2.*text\/csv.*Ann/u);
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
])('the offers for %s begin as %j', (command, ticked) => {
  expect(tokensIn(textsOf(`curl ${command}`), []).map(({ isLikely }) => isLikely)).toEqual(ticked);
});

test('a token in the path is neither in the new node nor in its name', () => {
  const url = `https://chat.example/services/T0AAA/B0BBB/${RANDOM}`;
  expect(curlChoice(`curl ${url} -d a=1`).defaults['url']).toBe(url.replace(RANDOM, ''));
  expect(blockNameOf('request', { method: 'POST', url })).toBe('post-services');
});

test('an idempotency key without a field or the run’s key is fixed', () => {
  const keyOf = (value: Template) => fixedKeyIn({ members: [['PayPal-Request-Id', value]] });
  expect(keyOf({ text: ['1'] })).toBe('PayPal-Request-Id');
  expect(keyOf({ text: [{ secret: 'A' }] })).toBe('PayPal-Request-Id');
  expect([keyOf({ text: ['order-', ID] }), keyOf({ text: [RUN_KEY] })]).toEqual([
    undefined,
    undefined,
  ]);
});

test('a fixed key is found at any depth of a body', () => {
  const keyOf = (value: Template) =>
    fixedKeyIn({ members: [['payments', { items: [{ members: [['idempotency_key', value]] }] }]] });
  expect(keyOf({ text: ['7b0f'] })).toBe('idempotency_key');
  expect([keyOf({ text: [RUN_KEY] }), keyOf({ value: null })]).toEqual([undefined, undefined]);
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
      const texts = textsOf(`curl a.example --json ${quoted(json)}`);
      expect(JSON.stringify(argumentsWith({ id: 'a', function: 'a' }, texts)['body'])).toBe(json);
    }),
    { numRuns: 200 },
  );
});
