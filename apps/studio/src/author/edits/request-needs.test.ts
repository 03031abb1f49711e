// The start refuses a request that lacks a field which the blocks need, before any of them runs.
import { expect, test } from 'vitest';
import { START } from '../../base/blocks/drawing.ts';
import { FAILED } from '../../base/blocks/outcomes.ts';
import { neededNamesOf } from '../../base/document/request-needs.ts';
import { exampleWordsOf } from '../example/example-words.ts';
import { BLANK_FORMS } from './testkit/blank-forms.ts';
import { Drawer } from './testkit/drawer.ts';

const field = (name: string, reading = {}) => ({ $field: `request.${name}`, ...reading });
const put = (value: unknown) => ({ block: 'put', key: 'k', value });
const MAIL = { block: 'request', method: 'POST', url: 'https://mail.example/', body: {} };
const when = (...conditions: object[]) => ({ ...BLANK_FORMS.if, conditions });
const above = (name: string) => ({ left: field(name), test: '>', right: 1 });

function drawn(...cards: [id: string, card: object, after?: unknown][]) {
  const drawer = new Drawer();
  for (const [id, card, after] of cards) expect(drawer.add(id, card, after)).toBeUndefined();
  return drawer;
}

const needsOf = ({ sketch }: Drawer) =>
  (sketch.drawing.start.receiver.arguments.form.needs ?? []).map((names) => names.join('.'));

const refusalOf = async (drawer: Drawer, request: object) =>
  (await drawer.play(request)).cards.get(START).error?.message;

test('a field is needed also behind Failed, behind a wait and in a box', () => {
  const drawer = drawn(
    ['mail', MAIL],
    ['bounced', put(field('id')), { kind: 'after', from: 'mail', output: FAILED }],
    ['ask', { wait: { answer: 'yes-no' } }, 'mail Done'],
    ['all', { ...BLANK_FORMS.each, list: field('items') }, 'ask Yes'],
    ['keep', put(field('shop.name')), { kind: 'box', box: 'all' }],
  );
  expect(needsOf(drawer).toSorted()).toEqual(['id', 'items', 'shop.name']);
});

test('a field with a stand-in is not needed, nor is that stand-in', () => {
  const value = [field('a', { else: field('b') }), field('c', { leaveOut: true })];
  expect(needsOf(drawn(['keep', put([...value, field('d', { orFail: true })])]))).toEqual(['d']);
});

test('behind an If, a field is needed only if both ways need it', () => {
  const drawer = drawn(
    ['big', when(above('total'), above('second'))],
    ['yes', put([field('both'), field('one')]), 'big Yes'],
    ['no', put(field('both')), 'big No'],
    ['last', put(field('joined')), 'yes'],
  );
  expect(needsOf(drawer)).toEqual(['total', 'both']);
  drawer.connect('no', 'last');
  expect(needsOf(drawer)).toEqual(['total', 'both', 'joined']);
  expect(needsOf(drawn(['it', when({ left: field('a'), test: 'is empty' })]))).toEqual([]);
});

test('without a needed field or header, the example runs no block', async () => {
  const drawer = drawn(['mail', MAIL], ['keep', put(1), 'mail']);
  drawer.change('keep', put([field('id'), { $field: 'request-parts.headers.x-shop' }]));
  expect(neededNamesOf(drawer.sketch.drawing.start.receiver)).toEqual(['id', 'headers.x-shop']);
  const preview = await drawer.play({ body: {} });
  expect(preview.cards.get('mail').way).toBe('skipped');
  expect(exampleWordsOf(drawer.sketch, preview)).toMatchObject({ failing: 'keep' });
  const body = { id: null };
  expect(await refusalOf(drawer, { body })).toBe('The field headers.x-shop is missing.');
  expect(await refusalOf(drawer, { body, headers: { 'X-Shop': 'a' } })).toBeUndefined();
});

test.each([
  [{ id: 7 }, undefined],
  [{}, 'The field id is missing.'],
  [{ id: null }, 'The field id is missing.'],
  [{ id: [7] }, 'The field id cannot be the name of a run.'],
])('with id as the run’s name, %j is refused with %j', async (body, refusal) => {
  const drawer = drawn(['mail', MAIL]);
  drawer.edit([{ type: 'configure', runName: 'request.request.body.id' }]);
  expect(await refusalOf(drawer, { body })).toBe(refusal);
});

test('null is refused before any block runs, if a block would fail at it', async () => {
  const key = { $text: ['round:', field('round')] };
  const drawer = drawn(
    ['mail', MAIL],
    ['keep', { block: 'put', key, value: [field('note'), field('n', { as: 'number' })] }, 'mail'],
    ['big', when(above('total')), 'keep'],
  );
  const body = { round: 1, note: 'a', n: 1, total: 2 };
  const withNull = (name: string) => refusalOf(drawer, { body: { ...body, [name]: null } });
  expect(await Promise.all(Object.keys(body).map((name) => withNull(name)))).toEqual([
    'The field round is missing.',
    undefined,
    'The field n is missing.',
    'The field total is missing.',
  ]);
});

test('a stored start that checks nothing stays as it is', () => {
  const request = { id: 'request', function: 'requestFields' };
  const drawer = new Drawer({ nodes: [request] });
  drawer.add('keep', put(field('id')));
  expect(drawer.sketch.drawing.start.receiver).toEqual(request);
});
