import { assert, expect, test } from 'vitest';
import type { Template } from '../../../base/document/templates.ts';
import { argumentsWith } from '../../library/block-texts.ts';
import { readCurl } from '../../library/read-curl.ts';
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

test('tokens in headers, the query and the body become secrets with free names', () => {
  const read = readCurl(
    `curl 'https://api.pay.example/a?api_key=q%2B1&page=2' -H 'Authorization: Bearer h1' -H 'Accept: text/csv' --json '{"client_secret": "b1", "author": "Ann"}'`,
  );
  assert(typeof read !== 'string');
  const form = formOfCurl(read);
  const tokens = tokensIn(textsOfForm(form), ['PAY_TOKEN']);
  expect(tokens.map(({ secret, value }) => [secret, value])).toEqual([
    ['PAY_TOKEN2', 'q+1'],
    ['PAY_TOKEN3', 'h1'],
    ['PAY_TOKEN4', 'b1'],
  ]);
  const kept = JSON.stringify([...withSecrets(textsOfForm(form), tokens)]);
  expect(kept).not.toMatch(/q%2B1|h1|b1/u);
  expect(kept).toMatch(/page=2.*text\/csv.*Ann/u);
});
