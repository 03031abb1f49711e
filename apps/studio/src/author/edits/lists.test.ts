// The settings of lists in the editor: readings, warnings with their fixes, and older code.
import { expect, test } from 'vitest';
import { fakeBackend } from '../../base/backend/testkit/fake-backend.ts';
import { documentStore, getDocument } from '../../base/document/document-store.ts';
import { optionsOf, toDagBody } from '../../base/document/document.ts';
import { formWordsOf } from '../../base/blocks/form-words.ts';
import { partsText } from '../../base/blocks/parts.ts';
import { FORM_FUNCTIONS, storedFormOf } from '../../base/document/forms.ts';
import { functionStoreOf } from '../../base/document/function-store.ts';
import { withOnlyNew, withoutOnlyNew } from '../../base/blocks/kinds/each/only-new.ts';
import { playEach } from '../../base/blocks/kinds/each/run.ts';
import { renameCommands } from '../drawing/card-edits.ts';
import { getSketch } from '../drawing/use-drawing.ts';
import { updateLinesOf } from '../drawing/block-updates.ts';
import { OLDER_SOURCES } from '../library/testkit/recorded-blocks.ts';
import { findProblems } from '../problems/find-problems.ts';
import { changeForm } from './actions.ts';
import { BLANK_FORMS } from './testkit/blank-forms.ts';
import { Drawer, FUNCTIONS } from './testkit/drawer.ts';

const POST = { block: 'request', method: 'POST', url: 'https://books.example/rows', body: {} };
const PUT = { block: 'put', key: 'last', value: { $item: '' } };
const ONLY_NEW = { onlyNew: { prefix: 'seen:orders-a1:', atMost: 100 }, by: { $item: 'id' } };

function boxWith(settings: object, ...row: object[]) {
  const drawer = new Drawer();
  drawer.add('all', { ...BLANK_FORMS.each, list: [{ id: 1 }], ...settings });
  for (const [at, form] of row.entries())
    drawer.add(`step${at}`, form, { kind: 'box', box: 'all' });
  return drawer;
}

const warningOf = ({ sketch }: Drawer, kind: string) =>
  findProblems(sketch).find((problem) => problem.kind === kind);

function fix(drawer: Drawer, kind: string): void {
  drawer.edit(
    warningOf(drawer, kind).fixes[0].edit(drawer.sketch, (block) => FORM_FUNCTIONS[block]),
  );
  expect(warningOf(drawer, kind)).toBeUndefined();
}

test.each([
  [[0.1, 0.2, '4'], { as: 'sum' }, 4.3],
  [[], { as: 'sum' }, 0],
  [[{ n: 10 }, { n: 9 }], { as: 'smallest', of: ['n'] }, 9],
  [[{ n: 10 }, { n: 9 }], { as: 'largest', of: ['n'] }, 10],
  [[], { as: 'largest', else: -1 }, -1],
  [[], { as: 'smallest' }, 'The field list is an empty list, which has no smallest.'],
  [[1, null], { as: 'sum' }, 'The field list has null in item 2, which is no number.'],
  [[{ n: 1 }, {}], { as: 'sum', of: ['n'] }, 'The field list has no n in item 2.'],
])('%j read with %j gives %j', async (list, reading, expected) => {
  const drawer = new Drawer();
  drawer.add('total', {
    block: 'make',
    name: 'total',
    value: { $field: 'request.list', ...reading },
  });
  const { error, result } = (await drawer.play({ body: { list } })).cards.get('total');
  expect(error?.message ?? result).toBe(expected);
});

test('a new box runs its items in order, until its author lets several run at once', () => {
  const drawer = boxWith({}, POST);
  const { node } = drawer.sketch.card('all');
  expect(node.concurrency).toBe(1);
  drawer.edit([
    { type: 'set-options', id: node.id, options: { ...optionsOf(node), concurrency: 4 } },
  ]);
  drawer.add('last', PUT, { kind: 'box', box: 'all' });
  expect(drawer.sketch.card('all').node.concurrency).toBe(4);
});

test('the form of a box follows the time limit and the tries of its node', () => {
  const drawer = boxWith({}, POST);
  const change = (options: object) => {
    const { node } = drawer.sketch.card('all');
    drawer.edit([
      { type: 'set-options', id: node.id, options: { ...optionsOf(node), ...options } },
    ]);
    const { timeLimitMs, retries } = storedFormOf(drawer.sketch.card('all').node);
    return [timeLimitMs, retries];
  };
  expect(change({ timeoutMs: 60_000, retry: { maxRetries: 2 } })).toEqual([60_000, 2]);
  expect(change({ timeoutMs: undefined, retry: undefined })).toEqual([undefined, undefined]);
});

test('an If at the start of a box of new items moves into the filter', () => {
  const conditions = [{ left: { $item: 'id' }, test: '>', right: 0 }];
  const drawer = boxWith(ONLY_NEW, { block: 'if', match: 'all', conditions }, POST);
  fix(drawer, 'remembered-no');
  expect(drawer.sketch.card('all')).toMatchObject({ form: { conditions }, row: [{ id: 'step1' }] });
});

test('a pasted box remembers its items under a prefix of its own', () => {
  const drawer = boxWith(ONLY_NEW, POST);
  drawer.paste(drawer.copy('all'));
  const prefixes = drawer.sketch.drawing.cards.map(({ form }) => form.onlyNew.prefix);
  expect(prefixes).toEqual([
    'seen:orders-a1:',
    expect.stringMatching(/^seen:orders-(?!a1:)\w+:$/u),
  ]);
});

test('a box that is cut and pasted keeps its prefix, but not in another DAG', () => {
  const [drawer, other] = [boxWith(ONLY_NEW, POST), new Drawer()];
  const cut = drawer.copy('all');
  drawer.remove('all');
  for (const into of [drawer, drawer, other]) into.paste(cut);
  const prefixes = [drawer, other].flatMap(({ sketch }) =>
    sketch.drawing.cards.map(({ form }) => form.onlyNew.prefix),
  );
  expect(prefixes.map((prefix) => prefix === ONLY_NEW.onlyNew.prefix)).toEqual([
    true,
    false,
    false,
  ]);
});

test('a box keeps its prefix while Only new items is off, even when renamed, but a copy does not', () => {
  const drawer = boxWith(ONLY_NEW, POST);
  drawer.change('all', withoutOnlyNew(drawer.sketch.card('all').form));
  drawer.edit(renameCommands(drawer.sketch, 'all', 'first'));
  drawer.paste(drawer.copy('first'));
  const reopened = new Drawer(toDagBody(drawer.sketch.document));
  const prefixes = reopened.sketch.drawing.cards.map(
    ({ form }) => withOnlyNew(form).onlyNew.prefix,
  );
  expect(prefixes).toEqual(['seen:orders-a1:', expect.not.stringContaining('a1:')]);
});

test('a box with a function fails an item with a repeated or missing id alone, as the example shows', async () => {
  const list = [{ id: 6 }, { id: '6' }, {}, { id: 7 }];
  const drawer = boxWith({ list }, { function: 'needs' });
  const { node } = drawer.sketch.card('all');
  const options = { ...optionsOf(node), eachKey: 'id', continueOnError: true };
  drawer.edit([{ type: 'set-options', id: node.id, options }]);
  const stored = storedFormOf(drawer.sketch.document.nodes.find(({ id }) => id === 'all-list'));
  const { items, failures } = await playEach(stored, { results: new Map() });
  expect(items).toEqual([{ id: 6 }, { id: 7 }]);
  expect(failures.map(({ error }) => error.message)).toEqual([
    'An earlier item has the same id, "6".',
    'The item has no id in "id", which tells the items apart.',
  ]);
  const preview = (await drawer.play({})).cards.get('all');
  expect(preview.error).toBeUndefined();
  expect(preview.items.map(({ stays }) => stays)).toEqual([true, false, false, true]);
});

test('the sentence of a request says that it sends a sum, and not the list', () => {
  const drawer = new Drawer();
  const body = { total: { $field: 'request.items', as: 'sum', of: ['n'] } };
  const { parts } = formWordsOf(drawer.sketch.program).say({ ...POST, body });
  expect(partsText(parts)).toContain('with ‹sum of n in items›');
});

test.each([
  ['lines.0.sku', { lines: [{ sku: 'a' }] }],
  ['lines[0].sku', { lines: [{ sku: 'a' }] }],
  ['["order.id"]', { 'order.id': 'a' }],
  ['.', 'a'],
])('items are told apart by the path %s, as by an eachKey', async (keyBy, item) => {
  const form = { ...BLANK_FORMS.each, list: [item], keyBy };
  expect((await playEach(form, { results: new Map() })).items).toEqual([{ id: 'a', item }]);
});

/** The server has older code under the plain names, and today's under those with a 2. */
function openWithOlderCode(drawer: Drawer) {
  const backend = fakeBackend({ request: () => new Promise(() => undefined) });
  const old = Object.entries(FORM_FUNCTIONS).flatMap(([block, name]) => {
    const source = OLDER_SOURCES.get(`form-${block}`);
    return source === undefined ? [] : { name, source };
  });
  const today = FUNCTIONS.map((fn) =>
    old.some(({ name }) => name === fn.name) ? { ...fn, name: `${fn.name}2` } : fn,
  );
  const functions = new Map([...old, ...today].map((fn) => [fn.name, { ...fn, parameters: [] }]));
  functionStoreOf(backend).setState({ functions, details: functions });
  documentStore.setState({ name: 'orders', phase: { status: 'open' }, history: drawer.history });
  return backend;
}

test('an edit gives all three nodes of a box with older code new code, and no other node', async () => {
  const drawer = boxWith({}, POST);
  drawer.add('other', { ...PUT, value: 1 }, 'all');
  const { node } = drawer.sketch.card('all');
  drawer.edit([
    { type: 'set-options', id: node.id, options: { ...optionsOf(node), eachKey: 'sku' } },
  ]);
  const backend = openWithOlderCode(drawer);
  const { program } = getSketch(backend);
  await changeForm(backend, 'step0', { ...POST, method: 'PUT' });
  expect(getDocument().nodes.map((own) => own.function)).toEqual([
    'blockStart',
    'blockList2',
    'blockRow2',
    'blockCount2',
    'blockPut',
  ]);
  expect(getSketch(backend).card('all')).toMatchObject({
    form: { keyBy: 'sku' },
    node: { eachKey: 'id' },
  });
  expect(functionStoreOf(backend).getState().drafts.size).toBe(0);
  expect(updateLinesOf(program, ({ id }) => id !== 'other')).toEqual([
    expect.stringContaining('The older code of all is replaced'),
  ]);
});

test.each([
  [[{ $item: 'order' }, { $item: 'line' }], 'error'],
  [[{ $item: 'order' }, ':', { $item: 'line' }], undefined],
])('an id of %j, whose fields could run together, has the problem %s', (parts, severity) => {
  const drawer = boxWith({ ...ONLY_NEW, by: { $text: parts } }, POST);
  expect(warningOf(drawer, 'joined-fields')?.severity).toBe(severity);
});

test('in a box, the example shows the last result of a request that reads all pages', async () => {
  const pages = { by: 'link', next: ['next'], items: ['data'], atMost: 20 };
  const drawer = boxWith({}, { block: 'request', method: 'GET', url: 'https://a.example/', pages });
  const result = { items: [1, 2], pages: 2 };
  const known = (card: string) => (card === 'step0' ? { result, origin: 'mock' } : undefined);
  const { items } = (await drawer.play({ body: {} }, { known })).cards.get('all');
  expect(items[0].row.get('step0').result).toEqual(result);
});
