// The edits, warnings and repairs of the blocks that use lattices, claims and deletes.
import { expect, test } from 'vitest';
import { toDagBody } from '../../base/document/document.ts';
import { FORM_FUNCTIONS } from '../../base/document/forms.ts';
import { countInsteadFix, countPlanOf } from '../drawing/count-instead.ts';
import { draftRisksOf } from '../problems/draft-risks.ts';
import { findProblems } from '../problems/find-problems.ts';
import { BLANK_FORMS } from './testkit/blank-forms.ts';
import { Drawer } from './testkit/drawer.ts';
import { Sketch } from '../drawing/sketch.ts';
import { OLDER_SOURCES } from '../library/testkit/recorded-blocks.ts';

const field = (path: string) => ({ $field: path });
const COUNT = { ...BLANK_FORMS.merge, key: 'seats' };
const LIMIT = (left: object) => ({
  ...BLANK_FORMS.if,
  conditions: [{ left, test: '<=', right: 20 }],
});

/** Draws the forms one after the other. */
function chain(forms: Record<string, object>, drawer = new Drawer()) {
  let last: string | undefined;
  for (const [id, form] of Object.entries(forms)) {
    expect(drawer.add(id, form, last)).toBeUndefined();
    last = form.block === 'if' ? `${id} Yes` : id;
  }
  return drawer;
}

const problemsOf = ({ sketch }: Drawer) =>
  findProblems(sketch)
    .filter(({ kind }) => kind !== 'outcome')
    .map(({ card, kind }) => `${card} ${kind}`);

test('Only if new moves the line of a Put to New, and turning it off greys what followed Exists', () => {
  const put = { block: 'put', key: 'k', value: 1 };
  const drawer = chain({ put, next: { block: 'get', key: 'a' } });
  drawer.change('put', { ...put, onlyIfNew: true });
  drawer.add('other', { block: 'get', key: 'b' }, 'put Exists');
  expect(drawer.lines).toEqual([
    '@start > put',
    'put(!result.isNew) > other',
    'put(result.isNew) > next',
  ]);
  drawer.change('put', put);
  expect([drawer.lines, drawer.faults]).toEqual([['@start > put', 'put > next'], ['other grey']]);
});

test('a box refuses Only if new and Find keys, and offers no field of a merge', async () => {
  const drawer = chain({ all: { ...BLANK_FORMS.each, list: [1, 2] } });
  const [box, put] = [{ kind: 'box', box: 'all' } as const, { block: 'put', key: 'k', value: 1 }];
  expect(drawer.add('find', BLANK_FORMS.find, box)).toContain('before the For each');
  drawer.add('put', put, box);
  expect(drawer.change('put', { ...put, onlyIfNew: true })).toContain('cannot be used in');
  drawer.add('count', COUNT, box);
  drawer.add('total', { block: 'get', key: 'seats' }, 'all');
  const { cards } = await drawer.play({});
  expect([cards.get('all').result.results, cards.get('total').result]).toEqual([[null, null], 2]);
});

test.each([
  ['a count in a condition', { count: COUNT, it: LIMIT(field('count')) }, ['it estimate']],
  [
    'a sum of it in a key',
    {
      count: COUNT,
      sum: { block: 'add', number: field('count'), amount: 1 },
      it: { block: 'put', key: { $text: ['ticket:', field('sum')] }, value: 1 },
    },
    ['it estimate'],
  ],
  [
    'a Get of its key in a request',
    {
      get: { block: 'get', key: 'seats' },
      it: { block: 'request', method: 'POST', url: 'https://a.example/', body: field('get') },
      count: COUNT,
    },
    ['it estimate'],
  ],
  [
    'a count in a response',
    { count: COUNT, it: { block: 'respond', status: 200, body: field('count') } },
    [],
  ],
  [
    'a delete after a Get',
    { get: { block: 'get', key: 'k' }, it: { block: 'delete', key: 'k' } },
    ['it racing-delete'],
  ],
  [
    'a delete of another key',
    { get: { block: 'get', key: 'k' }, it: { block: 'delete', key: 'j' } },
    [],
  ],
  [
    'Only if new after a Get',
    { get: { block: 'get', key: 'k' }, it: { block: 'put', key: 'k', value: 1, onlyIfNew: true } },
    [],
  ],
])('%s has these warnings, and none after their fix', (_title, forms, problems) => {
  const drawer = chain(forms);
  drawer.edit([{ type: 'configure', consistency: 'causal' }]);
  expect(problemsOf(drawer)).toEqual(problems);
  for (const { fixes = [] } of findProblems(drawer.sketch))
    for (const fix of fixes) drawer.edit(fix.edit(drawer.sketch));
  expect(problemsOf(drawer)).toEqual([]);
});

test('deleting the keys that were found is a warning, and a prefix that ends in a field an error', () => {
  const find = { ...BLANK_FORMS.find, prefix: { $text: ['cart:', field('request.user')] } };
  const drawer = chain({ find, all: { ...BLANK_FORMS.each, list: field('find.rows') } });
  drawer.edit([{ type: 'configure', consistency: 'causal' }]);
  drawer.add('clear', { block: 'delete', key: { $item: 'key' } }, { kind: 'box', box: 'all' });
  expect(problemsOf(drawer)).toEqual(['find open-prefix', 'clear racing-delete']);
  drawer.change('find', { ...find, prefix: { $text: [...find.prefix.$text, ':'] } });
  expect(problemsOf(drawer)).toEqual(['clear racing-delete']);
});

test('a draft asks before it deletes, or merges into a key that its published version puts', () => {
  const published = chain({ put: { block: 'put', key: 'seats', value: 1 } }).sketch.document;
  const { sketch } = chain({
    count: COUNT,
    other: { ...COUNT, key: 'b' },
    clear: { block: 'delete', key: 'c' },
  });
  expect(draftRisksOf(sketch, published).map(({ card }) => card)).toEqual(['count', 'clear']);
  expect(draftRisksOf(sketch, undefined).map(({ card }) => card)).toEqual(['clear']);
});

const KEY = { $text: ['jar:', field('request.id')] };
const JAR = {
  get: { block: 'get', key: KEY },
  add: { block: 'add', number: { ...field('get'), else: 0 }, amount: field('request.tip') },
  put: { block: 'put', key: KEY, value: field('add') },
};
const countInstead = (drawer: Drawer) =>
  drawer.edit(countInsteadFix('put').edit(drawer.sketch, (block) => FORM_FUNCTIONS[block]));

test('Count instead takes a new key in one step, keeps the level, and gives the count to the chips of the sum', async () => {
  const drawer = chain({
    ...JAR,
    tell: { block: 'respond', status: 200, body: { total: field('add') } },
  });
  drawer.edit([{ type: 'configure', consistency: 'serializable' }]);
  const { done } = drawer.history;
  expect(countInstead(drawer)).toBeUndefined();
  expect([drawer.history.done - done, drawer.sketch.document.consistency, drawer.faults]).toEqual([
    1,
    'serializable',
    [],
  ]);
  expect(drawer.lines).toEqual(['@start > count-jar', 'count-jar > tell']);
  const { cards } = await drawer.play(
    { body: { id: 7, tip: 3 } },
    { read: (key) => (key === 'count:jar:7' ? 10 : 99) },
  );
  expect(cards.get('tell').result.body).toEqual({ total: 13 });
});

test.each([
  ['the Put expires', { put: { ...JAR.put, ttlMs: 1_000 } }],
  ['the Put has another key', { put: { ...JAR.put, key: 'other' } }],
  ['the Put has another value', { put: { ...JAR.put, value: { n: field('add') } } }],
  ['a new key counts from 100', { add: { ...JAR.add, number: { ...field('get'), else: 100 } } }],
  ['the number is doubled', { add: { ...JAR.add, amount: field('get') } }],
  ['another block uses the Get', { tell: { block: 'respond', status: 200, body: field('get') } }],
  ['another block uses the key', { clear: { block: 'delete', key: KEY } }],
])('Count instead is not offered if %s', (_title, changes) => {
  expect(countPlanOf(chain({ ...JAR, ...changes }).sketch, 'put')).toBeUndefined();
});

test.each([
  [OLDER_SOURCES.get('form-put'), 'put outdated-code'],
  ['export default () => 1', 'put changed-code'],
])('a Put with other code is saved as it was, and gets a warning (%#)', (source, warning) => {
  const form = { block: 'put', key: 'k', value: 1 };
  const nodes = [{ id: 'put', function: 'blockPut', arguments: { form } }];
  const { document, callees } = new Drawer({ nodes }).sketch;
  expect(toDagBody(document).nodes).toEqual(nodes);
  const sketch = new Sketch(document, callees, [{ name: 'blockPut', source }]);
  expect(problemsOf({ sketch })).toEqual([warning]);
});
