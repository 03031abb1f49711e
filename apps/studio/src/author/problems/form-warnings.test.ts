import { expect, test } from 'vitest';
import type { FormOf } from '../../base/document/forms.ts';
import { toDagBody } from '../../base/document/document.ts';
import { renameCommands } from '../drawing/card-edits.ts';
import { Drawer } from '../edits/testkit/drawer.ts';
import { findProblems } from './find-problems.ts';
import { textWarningsOf } from './text-warnings.ts';

const ID = { $field: 'request.id' };
const KEY = { $run: 'key' } as const;

const FORM = { 'Content-Type': 'application/x-www-form-urlencoded' };

type Part = Partial<FormOf<'request'>>;

function textsOf(part: Part): string[] {
  const drawer = new Drawer();
  drawer.add('pay', { block: 'request', method: 'POST', url: 'https://pay.example/', ...part });
  return findProblems(drawer.sketch).map(({ headline }) => headline.join(' ').replaceAll('`', ''));
}

test.each<[Part, RegExp]>([
  [{ url: { $text: ['https://pay.example', ID] } }, /part of the host/u],
  [{ url: { $text: ['https://', ID, '.example/'] } }, /part of the host/u],
  [{ url: ID }, /part of the host/u],
  [{ method: 'GET', body: {} }, /GET has no body/u],
  [{ body: { $text: ['{"id": ', ID, '}'] } }, /inside typed JSON/u],
  [{ body: { messages: { $text: ['[{"content": "', ID, '"}]'] } } }, /inside typed JSON/u],
  [{ body: [{ $text: ['[1, ', ID, ']'] }] }, /inside typed JSON/u],
  [{ body: '{"a": 1,}' }, /not valid, so it is kept as plain text\. It does not parse as JSON/u],
  [{ body: { a: "{'a': 1}" } }, /not valid/u],
  [{ body: '{“a”: 1}' }, /not valid/u],
  [{ body: '{ // note\n"a": 1}' }, /not valid/u],
  [{ body: '[1, 2,]' }, /not valid/u],
  [{ body: ' {"a": 1}' }, /looks like JSON, but it is kept as plain text/u],
  [{ headers: FORM, body: { payload: { $text: ['{"text":"', ID, '"}'] } } }, /cannot be escaped/u],
  [{ body: { a: '“paid”' } }, /^The quotes are part of “paid”/u],
  [{ body: { a: '９００' } }, /full-width digits, so it is text\. For a number, type 900/u],
  [{ body: { a: 'Since {start day}' } }, /^\{start day\} is only text/u],
  [{ body: { a: 'id\u200B' } }, /invisible character/u],
  [{ url: 'https://pay.example/{{ id }}' }, /^\{\{ id \}\} is only text/u],
  [{ headers: { 'PayPal-Request-Id': '1' } }, /^PayPal-Request-Id is the same in all runs/u],
  [{ headers: { 'PayPal-Request-Id': { $secret: 'A' } } }, /same in all runs/u],
  [{ body: { payments: [{ idempotency_key: '7b0f' }] } }, /^idempotency_key is the same/u],
])('%j is pointed out', (part, warning) => {
  expect(textsOf(part)).toEqual([expect.stringMatching(warning)]);
});

test.each<[Part]>([
  [{ url: { $text: ['https://pay.example/', ID] } }],
  [{ url: { $text: ['https://pay.example?id=', ID] } }],
  [{ body: { $text: ['[urgent] ', ID] } }],
  [{ body: { $text: ['[', ID, ']'] } }],
  [{ headers: FORM, body: { payload: '{"text":"Hello"}' } }],
  [{ body: { a: '“Yes” or “No”', b: 'Dear Ann, ' } }],
  [{ headers: { 'PayPal-Request-Id': { $text: ['order-', ID] } } }],
  [{ body: { idempotency_key: KEY, other: { idempotency_key: null } } }],
])('%j is fine', (part) => {
  expect(textsOf(part)).toEqual([]);
});

const compared = (test_: string, right: unknown) => ({
  block: 'if',
  match: 'all',
  conditions: [{ left: ID, test: test_, right }],
});

test.each([
  [compared('is not', 'refunded '), ['outer-space']],
  [compared('is not', "'refunded'"), ['quotes']],
  [{ block: 'get', key: { $text: ['order:', ID, ' '] } }, ['outer-space']],
  [{ block: 'get', key: '\u00A0order' }, ['outer-space']],
  [compared('>', '1,000'), ['unordered']],
  [compared('<=', '31.12.2020'), ['unordered']],
  [compared('<=', '2020-12-31'), []],
  [compared('contains', ' '), []],
])('the warnings about the texts of %j are %j', (form, kinds) => {
  expect(textWarningsOf(form).map(({ kind }) => kind)).toEqual(kinds);
});

test('a dismissed warning stays dismissed after its block is renamed and the DAG is saved', () => {
  const drawer = new Drawer();
  drawer.add('get', { block: 'get', key: 'order:{id}' });
  const [warning] = findProblems(drawer.sketch);
  expect(warning).toMatchObject({ card: 'get', kind: 'braces', isDismissed: false });
  drawer.edit([{ type: 'set-intent', ...warning!.intent!, isIntended: true }]);
  drawer.edit(renameCommands(drawer.sketch, 'get', 'load'));
  const reopened = new Drawer(toDagBody(drawer.sketch.document));
  expect(findProblems(reopened.sketch)).toMatchObject([{ card: 'load', isDismissed: true }]);
});
