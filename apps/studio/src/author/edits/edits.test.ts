import { describe, expect, test } from 'vitest';
import { FAILED } from '../../base/blocks/outcomes.ts';
import { partsText } from '../../base/blocks/parts.ts';
import { sentenceOfCard } from '../../base/blocks/sentence.ts';
import { toDagBody } from '../../base/document/document.ts';
import { EMPTY } from '../../base/document/form-values.ts';
import { fieldGroupsOf, chipFor } from '../example/fields.ts';
import { pathsOf } from '../paths/paths.ts';
import { renameCommands } from '../drawing/card-edits.ts';
import { betterNameOf } from '../drawing/card-names.ts';
import { BLANK_FORMS, firstFormOf } from './first-forms.ts';
import { portFieldCommands } from '../drawing/form-edits.ts';
import { joinOf } from '../drawing/join.ts';
import { acceptCommands, connectCommands, removeLineCommands } from '../drawing/line-edits.ts';
import { Drawer } from './testkit/drawer.ts';

const field = (path: string) => ({ $field: path });
const put = (value = 1, key = 'k') => ({ block: 'put', key, value });
const post = (body = {}) => ({
  block: 'request',
  method: 'POST',
  url: 'https://pay.example/charge',
  body,
});
const BIG = {
  block: 'if',
  match: 'all',
  conditions: [{ left: field('request.total'), test: '>', right: 500 }],
};
const APPROVAL = { wait: { answer: 'yes-no' } };

function drawn(...cards: [id: string, card: object, after?: unknown][]) {
  const drawer = new Drawer();
  for (const [id, card, after] of cards) expect(drawer.add(id, card, after)).toBeUndefined();
  return drawer;
}

const bodyOf = (drawer: Drawer) => toDagBody(drawer.sketch.document);
const marksOf = ({ sketch }: Drawer) =>
  pathsOf(sketch.document, sketch.callees).marks.map(({ node, kind }) => `${node} ${kind}`);

test('a form is stored as the JSON that it makes, and each source has an edge that starts nothing', () => {
  const drawer = drawn(
    ['a', put()],
    ['b', put({ sum: field('request.total'), a: field('a') }), 'a'],
  );
  expect(bodyOf(drawer).nodes.at(-1)).toEqual({
    ...{ id: 'b', function: 'blockPut' },
    arguments: {
      form: { ...put({ sum: field('request.total'), a: field('a') }), from: ['request', 'a'] },
    },
  });
  drawer.change('b', put(field('a')));
  expect(bodyOf(drawer).edges.filter(({ to }) => to === 'b')).toEqual([
    { from: 'a', to: 'b' },
    { from: 'a', to: 'b', parameter: 'from2', required: false },
  ]);
  drawer.edit(renameCommands(drawer.sketch, 'a', 'first'));
  expect(drawer.sketch.card('b').form).toEqual(put(field('first')));
  expect([drawer.lines, drawer.faults]).toEqual([['@start > first', 'first > b'], []]);
});

describe('deleting', () => {
  test('joins the lines around a block, whose chips turn amber', () => {
    const drawer = drawn(
      ['check', post()],
      ['hold', post(), 'check'],
      ['capture', post(field('hold')), 'hold'],
    );
    drawer.remove('hold');
    expect([drawer.lines, drawer.faults]).toEqual([
      ['@start > check', 'check > capture'],
      ['capture chip'],
    ]);
  });

  test('keeps the outcome before it', () => {
    const drawer = drawn(['ask', APPROVAL], ['log', put(), 'ask Yes'], ['pay', post(), 'log']);
    drawer.remove('log');
    expect(drawer.lines).toEqual(['@start > ask', 'ask(result.ok) > pay']);
  });

  test('never joins an outcome: what came after it is grey, as is what has lost its line', () => {
    const drawer = drawn(['ask', APPROVAL], ['pay', post(), 'ask Yes'], ['log', put(), 'pay']);
    drawer.remove('ask');
    expect([drawer.lines, drawer.faults]).toEqual([['pay > log'], ['pay grey']]);
    expect(drawer.sketch.card('log').isReached).toBe(false);
    drawer.connect('@start', 'pay');
    expect(drawer.faults).toEqual([]);
    drawer.edit(
      removeLineCommands(
        drawer.sketch,
        new Set([drawer.sketch.drawing.lines.find(({ to }) => to === 'log').key]),
      ),
    );
    expect(drawer.faults).toEqual(['log grey']);
  });

  test('a line into a released block makes its open port amber', () => {
    const drawer = new Drawer({
      nodes: [
        { id: 'get', function: 'getKey', arguments: { key: 'a' } },
        { id: 'put', function: 'putKey', arguments: { key: 'b' } },
      ],
      edges: [{ from: 'get', to: 'put', parameter: 'value' }],
    });
    drawer.remove('get');
    expect(drawer.faults).toEqual(['put empty']);
  });
});

test('an empty slot is amber, and so is an outcome of If until it has a line or a click', () => {
  const drawer = drawn(['big', BIG], ['keep', put(EMPTY), 'big Yes']);
  expect(drawer.faults).toEqual(['keep empty', 'big outcome']);
  drawer.change('keep', put());
  drawer.edit(acceptCommands('big', { label: 'No' }));
  expect(drawer.faults).toEqual([]);
});

test('a field of a node that may be skipped needs an or else, and one of a later node is not offered', async () => {
  const drawer = drawn(
    ['big', BIG],
    ['ask', APPROVAL, 'big Yes'],
    ['pay', post(field('ask.note')), 'ask Yes'],
    ['log', post(), 'pay'],
  );
  drawer.connect('big No', 'pay');
  expect(drawer.faults).toEqual(['pay or-else']);
  drawer.change('pay', post({ ...field('ask.note'), else: 'none' }));
  expect(drawer.faults).toEqual([]);
  const groups = fieldGroupsOf(drawer.sketch, await drawer.play({ body: { total: 1 } }), 'pay');
  expect(groups.map(({ source, note }) => [source, note])).toEqual([
    ['@start', undefined],
    ['ask', 'may be skipped'],
    ['run', undefined],
    ['log', 'does not come before'],
  ]);
});

test('two lines that can arrive together, and one alone, ask for and or or', () => {
  const drawer = drawn(['reserve', post()], ['ask', APPROVAL], ['pay', post(), 'reserve']);
  drawer.connect('ask Yes', 'pay');
  expect(drawer.faults).toEqual(['pay join']);
  drawer.edit(joinOf(drawer.sketch, drawer.sketch.card('pay')).and);
  expect(drawer.faults).toEqual([]);
  expect(
    bodyOf(drawer)
      .edges.filter(({ to }) => to === 'pay')
      .map(({ required }) => required),
  ).toEqual([true, true]);
});

test('the Responds give the response, have no way out, and two that can both run are amber', () => {
  const respond = { block: 'respond', status: 200 };
  const drawer = drawn(['big', BIG], ['yes', respond, 'big Yes'], ['no', respond, 'big No']);
  expect([bodyOf(drawer).respondWith, drawer.faults]).toEqual([['yes', 'no'], []]);
  expect(drawer.add('late', put(), 'yes')).toContain('no way out');
  drawer.add('always', respond);
  expect(drawer.faults).toEqual(['always responses']);
  drawer.remove('always', 'yes', 'no');
  expect(bodyOf(drawer).respondWith).toEqual([]);
});

test('a needed port of a function takes no field that may be missing', () => {
  const drawer = drawn(
    ['big', BIG],
    ['get', { block: 'get', key: 'k' }, 'big Yes'],
    ['f', { function: 'needs' }, 'get'],
  );
  drawer.connect('big No', 'f');
  expect(portFieldCommands(drawer.sketch, 'f', 'x', field('get'))).toContain('can run without get');
  expect(
    drawer.edit(portFieldCommands(drawer.sketch, 'f', 'x', field('request.id'))),
  ).toBeUndefined();
  expect(drawer.lines).not.toContain('@start > f.x');
});

test('an error is a field only behind Failed', async () => {
  const drawer = drawn(['pay', post()], ['done', put({ $error: 'pay.message' }), 'pay']);
  drawer.add('alert', put({ $error: 'pay.message' }), {
    kind: 'after',
    from: 'pay',
    output: FAILED,
  });
  expect(drawer.faults).toEqual(['done chip']);
  expect(drawer.sketch.card('pay').outcomes.map(({ label }) => label)).toEqual(['Done', 'Failed']);
  expect(connectCommands(drawer.sketch, { from: 'alert' }, 'pay')).toContain('circle');
});

describe('For each', () => {
  const each = { ...BLANK_FORMS.each, list: field('request.items') };
  const box = { kind: 'box', box: 'all' };

  test('is one card of three nodes, which are renamed and deleted together', () => {
    const drawer = drawn(
      ['all', each],
      ['mail', post({ to: { $item: 'email' } }), box],
      ['sum', put(field('all.count')), 'all'],
    );
    expect(bodyOf(drawer).nodes.map(({ id }) => id)).toEqual([
      'request',
      'all-list',
      'all-item',
      'all',
      'sum',
    ]);
    expect([drawer.lines, drawer.faults]).toEqual([['@start > all', 'all > sum'], ['all outcome']]);
    drawer.remove('all');
    expect([drawer.lines, drawer.faults]).toEqual([['@start > sum'], ['sum chip']]);
  });

  test('goes on after a failed item once it sends, and takes turns once it reads', () => {
    const drawer = drawn(['all', each], ['keep', put(), box]);
    expect(drawer.sketch.card('all').node).not.toHaveProperty('continueOnError');
    drawer.add('mail', post(), box);
    drawer.add('read', { block: 'get', key: 'k' }, box);
    expect(drawer.sketch.card('all').node).toMatchObject({ continueOnError: true, concurrency: 1 });
  });

  test('holds a row of blocks, or one function', () => {
    const drawer = drawn(['all', each]);
    expect(drawer.faults).toEqual(['all row']);
    drawer.add('all-item', { function: 'wrap' }, box);
    expect(drawer.sketch.card('all').node).toMatchObject({ function: 'wrap', each: 'x' });
    expect(drawer.add('keep', put(), box)).toContain('no blocks');
    drawer.remove('all-item');
    expect(drawer.add('keep', put(), box)).toBeUndefined();
  });
});

test('Add and Put begin with the nearest value, and a block is named after its form', async () => {
  const drawer = drawn(
    ['get', { block: 'get', key: 'coins' }],
    ['add', BLANK_FORMS.add, 'get'],
    ['put', BLANK_FORMS.put, 'add'],
  );
  for (const id of ['add', 'put'])
    drawer.change(id, firstFormOf(drawer.sketch, await drawer.play({}), id));
  const { program, drawing } = drawer.sketch;
  expect(
    drawing.cards.map((card) => [
      betterNameOf(card),
      partsText(sentenceOfCard(card, program).parts),
    ]),
  ).toEqual([
    ['get-coins', 'Get coins'],
    [undefined, 'Add 1 to ‹coins›'],
    ['put-coins', 'Put coins = ‹sum›'],
  ]);
  expect((await drawer.play({})).cards.get('put').deeds).toEqual([
    { kind: 'put', key: 'coins', value: 1 },
  ]);
});

test('the query and the headers have a node only while a chip uses them', () => {
  const drawer = drawn(['keep', put()]);
  drawer.change('keep', put(field('request-parts.headers.x-event')));
  expect(drawer.sketch.drawing.start.parts.arguments).toEqual({
    form: { block: 'parts', names: ['x-event'] },
  });
  expect([drawer.lines, drawer.faults]).toEqual([['@start > keep'], []]);
  drawer.change('keep', put());
  expect(bodyOf(drawer).nodes.map(({ id }) => id)).toEqual(['request', 'keep']);
});

describe('a released block', () => {
  const JAR = {
    nodes: [
      { id: 'ask', wait: { answer: 'yes-no' } },
      { id: 'get', function: 'getKey', arguments: { key: 'coins' } },
      { id: 'add', function: 'addToNumber', arguments: { amount: 1 } },
      { id: 'put', function: 'putKey', arguments: { key: 'coins' } },
    ],
    edges: [
      { from: 'get', to: 'add', parameter: 'number' },
      { from: 'add', to: 'put', parameter: 'value' },
      { from: 'ask', to: 'put', when: 'result.ok' },
    ],
  };

  test('reads as a form, and stays as it is until that is edited', () => {
    const drawer = new Drawer(JAR);
    expect(drawer.sketch.card('put')).toMatchObject({
      isReleased: true,
      form: put(field('add'), 'coins'),
    });
    drawer.edit([{ type: 'move-nodes', places: [['put', { x: 8, y: 8 }]] }]);
    expect([bodyOf(drawer), drawer.faults]).toMatchObject([JAR, []]);
  });

  test('then runs in the same runs: the value does not stand in for the approval', () => {
    const drawer = new Drawer(JAR);
    drawer.change('put', put(field('add'), 'jar'));
    expect(drawer.sketch.card('put').node.function).toBe('blockPut');
    expect(
      bodyOf(drawer).edges.filter(({ to, parameter }) => to === 'put' && parameter === undefined),
    ).toEqual([
      { from: 'ask', to: 'put', when: 'result.ok' },
      { from: 'add', to: 'put', required: true },
    ]);
  });

  test('keeps its ports while one is open', () => {
    const { sketch, faults } = new Drawer({
      nodes: [{ id: 'put', function: 'putKey', arguments: { key: 'k' } }],
    });
    expect([sketch.card('put').form, faults]).toEqual([undefined, []]);
  });
});

describe('the marks of blocks', () => {
  test('a Respond in a run that waits', () => {
    expect(
      marksOf(drawn(['ask', APPROVAL], ['ok', { block: 'respond', status: 200 }, 'ask Yes'])),
    ).toEqual(['ok late-response']);
  });

  test('a Put that a refusal drops, and not one on another way', () => {
    const refusal = { block: 'respond', status: 409 };
    expect(marksOf(drawn(['log', put()], ['no', refusal, 'log']))).toEqual(['log dropped']);
    expect(
      marksOf(drawn(['big', BIG], ['log', put(), 'big Yes'], ['no', refusal, 'big No'])),
    ).toEqual([]);
  });

  test('a Put from a Get before a wait, and not from one after it', () => {
    const [get, add] = [
      { block: 'get', key: 'k' },
      { block: 'add', number: field('get'), amount: 1 },
    ];
    expect(
      marksOf(
        drawn(
          ['get', get],
          ['ask', APPROVAL, 'get'],
          ['add', add, 'ask Yes'],
          ['put', put(field('add')), 'add'],
        ),
      ),
    ).toEqual(['put stale-put']);
    expect(
      marksOf(
        drawn(
          ['ask', APPROVAL],
          ['get', get, 'ask Yes'],
          ['add', add, 'get'],
          ['put', put(field('add')), 'add'],
        ),
      ),
    ).toEqual([]);
  });
});

test('a field of the query or a header comes with an or else, which a test of emptiness does without', async () => {
  const drawer = drawn(['it', BLANK_FORMS.if]);
  const request = {
    query: { preview: '1' },
    params: { page: 'a' },
    headers: { 'x-event': 'paid' },
  };
  const fields = fieldGroupsOf(drawer.sketch, await drawer.play(request), 'it').flatMap(
    (group) => group.fields,
  );
  const optional = fields.filter(({ mayBeMissing }) => mayBeMissing);
  expect(optional.map(({ name }) => name)).toEqual(['preview', 'headers.x-event']);
  const faultsWith = (condition: object) => {
    drawer.change('it', {
      ...BLANK_FORMS.if,
      conditions: [{ left: chipFor(optional[0]), ...condition }],
    });
    return drawer.faults.filter((fault) => !fault.endsWith('outcome'));
  };
  expect([faultsWith({ test: 'is not', right: '1' }), faultsWith({ test: 'is empty' })]).toEqual([
    ['it empty'],
    [],
  ]);
});

test('a Put does not begin with a value that was only read to see whether it is there', async () => {
  const isNew = { ...BLANK_FORMS.if, conditions: [{ left: field('seen'), test: 'is empty' }] };
  const drawer = drawn(
    ['seen', { block: 'get', key: 'k' }],
    ['new', isNew, 'seen'],
    ['put', BLANK_FORMS.put, 'new Yes'],
  );
  expect(firstFormOf(drawer.sketch, await drawer.play({}), 'put')).toBeUndefined();
});
