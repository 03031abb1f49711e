// The example shows what a run does, also with mocks and names of items.
import { expect, test } from 'vitest';
import { storedFormOf } from '../../base/document/forms.ts';
import { mockResultsOf } from '../../base/run/form/start-run.ts';
import { readAsNumbers } from '../block-panels/condition-edits.ts';
import { renameCommands } from '../drawing/card-edits.ts';
import { exampleWordsOf } from '../example/example-words.ts';
import { recordingScope } from '../example/play-form.ts';
import { playCount } from '../../base/blocks/kinds/each/run-count.ts';
import { playEach } from '../../base/blocks/kinds/each/run.ts';
import { playRow } from '../../base/blocks/kinds/each/run-row.ts';
import { BLANK_FORMS } from './testkit/blank-forms.ts';
import { Drawer } from './testkit/drawer.ts';

const POST = { block: 'request', method: 'POST', url: 'https://mail.example/send', body: {} };

function boxWith(list: unknown, ...row: [id: string, form: object][]) {
  const drawer = new Drawer();
  drawer.add('all', { ...BLANK_FORMS.each, list });
  for (const [id, form] of row) drawer.add(id, form, { kind: 'box', box: 'all' });
  return drawer;
}

test('a mocked For each has no items, in a run and in the example', async () => {
  const drawer = boxWith(['a', 'b'], ['mail', POST]);
  const result = { count: 7 };
  const form = { mocks: new Map([['all-', JSON.stringify(result)]]) };
  expect(mockResultsOf(drawer.sketch.document, form)).toEqual({
    all: result,
    'all-list': { items: [], failures: [] },
  });
  const known = (card: string) => (card === 'all' ? { origin: 'mock', result } : undefined);
  expect((await drawer.play({}, { known })).cards.get('all')).toMatchObject({
    result,
    operations: [],
  });
});

test.each([
  [[{ id: 1 }, { id: 1 }], 'both have "1"'],
  [[{ id: 1 }, {}], 'item 1 has neither a number'],
  [[{ id: 1 }, { id: 2 }], undefined],
])('the items %j, told apart by id, fail with %j', async (list, words) => {
  const drawer = boxWith(list, ['mail', POST]);
  const { id, function: _name, ...options } = drawer.sketch.card('all').node;
  drawer.edit([{ type: 'set-options', id, options: { ...options, eachKey: 'id' } }]);
  const { error, operations } = (await drawer.play({})).cards.get('all');
  expect([error?.message, operations.length]).toEqual(
    words === undefined ? [undefined, 2] : [expect.stringContaining(words), 0],
  );
});

test('an item that the filter cannot test fails alone, if the others continue', async () => {
  const list = [{ left: 2 }, {}, { left: 'many' }, { left: 9 }];
  const conditions = [{ left: { $item: 'left' }, test: '<', right: 5 }];
  const [drawer, strict] = [boxWith(list, ['buy', POST]), boxWith(list)];
  for (const target of [drawer, strict])
    target.change('all', { ...BLANK_FORMS.each, list, conditions });
  const played = (play, { sketch }: Drawer, id: string, results = {}) =>
    play(
      storedFormOf(sketch.document.nodes.find((node) => node.id === id)),
      recordingScope({ results: new Map(Object.entries(results)), startedAtMs: 0 }, []),
    );
  const filtered = await played(playEach, drawer, 'all-list');
  const results = { 'all-list': filtered, 'all-item': [{ result: 'bought' }] };
  const counted = await played(playCount, drawer, 'all', results);
  expect(counted).toMatchObject({
    items: [list[0]],
    failed: 2,
    failures: [{ item: {}, error: { message: 'The field left is missing.' } }, { item: list[2] }],
  });
  const preview = await drawer.play({}, { known: () => ({ result: 'bought' }) });
  expect(preview.cards.get('all').result).toEqual(counted);
  expect(exampleWordsOf(drawer.sketch, preview).lead).toBe('2 of 3 items would fail at all.');

  await expect(played(playEach, strict, 'all-list')).rejects.toThrow('left is missing');
  expect((await strict.play({})).cards.get('all').error.message).toContain('left is missing');
});

test('a condition on numbers offers to read its fields as numbers, and then takes a text', async () => {
  const drawer = new Drawer();
  const [amount, day] = [{ $field: 'request.amount' }, { $field: 'request.day' }];
  const conditions = [
    { left: amount, test: '>=', right: 100 },
    { left: day, test: '>', right: '2027-01-01' },
  ];
  drawer.add('big', { ...BLANK_FORMS.if, conditions });
  const played = async (value) =>
    (await drawer.play({ body: { amount: value, day: '2027-01-02' } })).cards.get('big');
  expect((await played('100')).error.message).toContain('cannot be compared');
  const read = readAsNumbers(drawer.sketch, conditions, (await played(100)).conditions);
  expect(read.map(({ left }) => left)).toEqual([{ ...amount, as: 'number' }, day]);
  drawer.change('big', { ...BLANK_FORMS.if, conditions: read });
  const { result, conditions: tested } = await played('100');
  expect(result).toEqual({ ok: true });
  expect(readAsNumbers(drawer.sketch, read, tested)).toBeUndefined();
});

test('a block in a box keeps its idempotency key when it is renamed, and shares it with no other', async () => {
  const keep = { block: 'put', key: 'k', value: { $run: 'key' } };
  const drawer = boxWith([1], ['put2', keep]);
  async function keys() {
    const operations = [];
    const around = { item: 1, results: new Map(), startedAtMs: 0 };
    await playRow(storedFormOf(drawer.sketch.card('all').node), recordingScope(around, operations));
    return operations.map(({ value }) => value);
  }
  const [key] = await keys();
  drawer.edit(renameCommands(drawer.sketch, 'put2', 'first'));
  drawer.edit(renameCommands(drawer.sketch, 'first', 'kept'));
  drawer.change('kept', { ...keep, key: 'other' });
  for (const _ of [1, 2]) drawer.add(undefined, drawer.sketch.card('kept').form, 'kept');
  const all = await keys();
  expect([all[0], new Set(all).size]).toEqual([key, 3]);
});

test.each([
  [undefined, 'ann', '"ann"', { 'content-type': 'application/json' }],
  [undefined, null, 'null', { 'content-type': 'application/json' }],
  [{ 'Content-Type': 'application/problem+json' }, 'ann', '"ann"', undefined],
  [{ 'Content-Type': 'text/plain' }, 'ann', 'ann', undefined],
  [undefined, { a: 1 }, { a: 1 }, {}],
])('Respond with the headers %j gives %j as %j', async (headers, value, body, sent) => {
  const drawer = new Drawer();
  drawer.add('it', { block: 'respond', status: 200, headers, body: { $field: 'request.n' } });
  const { result } = (await drawer.play({ body: { n: value } })).cards.get('it');
  expect(result).toEqual({ statusCode: 200, headers: sent ?? headers, body });
});
