import { triggerDetail } from '@stormglass/contract';
import { edgeWarningsOf } from '@stormglass/core';
import { describe, expect, test } from 'vitest';
import { FAILED } from '../../base/blocks/outcomes.ts';
import { partsText } from '../../base/blocks/parts.ts';
import { sentenceOfCard } from '../../base/blocks/sentence.ts';
import { toDagBody } from '../../base/document/document.ts';
import { EMPTY } from '../../base/document/form-values.ts';
import { fieldGroupsOf, chipFor } from '../example/fields.ts';
import { offeredChip } from '../example/offered-chip.ts';
import { pathsOf } from '../paths/paths.ts';
import { renameCommands } from '../drawing/card-edits.ts';
import { betterNameOf, unusedNameOf } from '../drawing/card-names.ts';
import { firstFormOf } from './first-forms.ts';
import { BLANK_FORMS } from './testkit/blank-forms.ts';
import { portFieldCommands } from '../drawing/form-edits.ts';
import { fitted } from '../block-panels/condition-edits.ts';
import { usedFieldsOf } from '../block-panels/wait-edits.ts';
import { faultsOf } from '../drawing/faults.ts';
import { joinOf } from '../drawing/join.ts';
import { acceptCommands, connectCommands, removeLineCommands } from '../drawing/line-edits.ts';
import { withSecondField } from '../drawing/row-edits.ts';
import { keepPutsCommands, rollbacksOf } from '../triggers/rollbacks.ts';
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
const FORM_TYPE = 'application/x-www-form-urlencoded';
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
      form: {
        ...put({ sum: field('request.total'), a: field('a') }),
        from: ['request', 'a'],
        ofCaller: ['request'],
      },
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
    ['run', 'day in UTC'],
    ['log', 'is not before this node'],
  ]);
});

test.each(['timeout', FAILED.when])(
  'the answer to a wait is not offered to a node that only its `%s` line leads to',
  async (when) => {
    const drawer = drawn(['ask', APPROVAL]);
    drawer.add('late', post({ ...field('ask.note'), else: 'none' }), {
      kind: 'after',
      from: 'ask',
      output: { when },
    });
    const groupOfWait = async () =>
      fieldGroupsOf(drawer.sketch, await drawer.play({ body: {} }), 'late').find(
        ({ source }) => source === 'ask',
      );
    expect(await groupOfWait()).toMatchObject({
      isUsable: false,
      note: 'gives no fields on this path',
      refusal: 'ask gives no fields on the path to late.',
    });
    expect(drawer.faults).toEqual(['late chip']);
    drawer.connect('ask No', 'late');
    expect(await groupOfWait()).toMatchObject({ isUsable: true });
    expect(drawer.faults).toEqual([]);
  },
);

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

describe('a join that the server would refuse', () => {
  const joinAtPay = ({ sketch }: Drawer) => joinOf(sketch, sketch.card('pay'));
  const faultsIn = ({ faults }: Drawer) => faults.filter((fault) => !fault.endsWith('outcome'));
  const refusalsOf = ({ sketch }: Drawer) =>
    edgeWarningsOf(toDagBody(sketch.document), () => undefined).map(({ id }) => id);

  test('and is not offered if one of the alternatives could outvote another', () => {
    const drawer = drawn(['big', BIG], ['huge', BIG, 'big Yes'], ['pay', post()]);
    for (const way of ['big Yes', 'big No', 'huge No']) drawer.connect(way, 'pay');
    expect(faultsIn(drawer)).toEqual(['pay join']);
    const { and, or } = joinAtPay(drawer);
    drawer.edit(and ?? or);
    expect([faultsIn(drawer), refusalsOf(drawer), and]).toEqual([[], [], undefined]);
  });

  test('and is offered beside Yes and No, and asked again when a later line could outvote them', () => {
    const drawer = drawn(['big', BIG], ['huge', BIG], ['pay', post()]);
    for (const way of ['big Yes', 'big No']) drawer.connect(way, 'pay');
    drawer.edit(joinAtPay(drawer).and);
    expect([faultsIn(drawer), refusalsOf(drawer)]).toEqual([[], []]);
    drawer.connect('huge Yes', 'pay');
    expect([faultsIn(drawer), refusalsOf(drawer)]).toEqual([['pay join'], ['outvoted-edge']]);
    drawer.edit(joinAtPay(drawer).and);
    expect([faultsIn(drawer), refusalsOf(drawer)]).toEqual([[], []]);
  });

  test.each([undefined, 'big Yes'])(
    'and is asked again when an earlier join makes its lines exclude each other (after %s)',
    (after) => {
      const drawer = drawn(['big', BIG], ['log', post()], ['pay', post(), after]);
      for (const way of ['big Yes', 'log']) drawer.connect(way, 'pay');
      drawer.edit(joinAtPay(drawer).and);
      drawer.connect('big No', 'log');
      drawer.edit(joinOf(drawer.sketch, drawer.sketch.card('log')).and);
      expect([faultsIn(drawer), refusalsOf(drawer)]).toEqual([['pay join'], ['never-runs']]);
      const { and, or } = joinAtPay(drawer);
      drawer.edit(and ?? or);
      expect([faultsIn(drawer), refusalsOf(drawer)]).toEqual([[], []]);
    },
  );
});

test('the Responds give the response, have no way out, and two that can both run are amber', () => {
  const respond = { block: 'respond', status: 200 };
  const drawer = drawn(['big', BIG], ['yes', respond, 'big Yes'], ['no', respond, 'big No']);
  expect([bodyOf(drawer).respondWith, drawer.faults]).toEqual([['yes', 'no'], []]);
  expect(drawer.add('late', put(), 'yes')).toContain('no output');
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
  expect(connectCommands(drawer.sketch, { from: 'alert' }, 'pay')).toContain('cycle');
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

  test('continues after a failed item once it sends, and takes turns once it reads', () => {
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
    expect(drawer.add('keep', put(), box)).toContain('cannot also hold blocks');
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
  expect((await drawer.play({})).cards.get('put').operations).toEqual([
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

  test('Keep the puts turns off the rollback of that status alone, and the mark goes', () => {
    const { sketch } = drawn(['log', put()], ['no', { block: 'respond', status: 502 }, 'log']);
    const http = { method: 'POST', path: '/pay', auth: 'none' };
    const drawnWith = (body: object) => {
      const trigger = triggerDetail.parse({ ...body, name: 'pay', dag: 'pay', etag: 'a' });
      return [{ trigger, published: trigger, state: 'published' } as const];
    };
    const kindsWith = (body: object) =>
      pathsOf(sketch.document, sketch.callees, rollbacksOf(drawnWith(body))).marks.map(
        ({ kind }) => kind,
      );
    const before = { http, enabled: true };
    const [{ body, etag }] = keepPutsCommands(drawnWith(before), 502);
    expect([kindsWith(before), kindsWith(body), etag]).toEqual([['dropped'], [], 'a']);
    expect(rollbacksOf(drawnWith(body))).toMatchObject({
      rollbackOn4xx: true,
      rollbackOn5xx: false,
    });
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

test.each([
  ['request-parts.query.shop', { body: {} }, true],
  ['request-parts.headers.x-event', { body: {} }, true],
  ['request.page', {}, true],
  ['request.page', { params: { page: 'a' } }, false],
  ['request.page', { body: {} }, false],
])(
  'the typed path %s, with the example %j, asks for an or else: %s',
  async (path, request, asks) => {
    const drawer = drawn(['it', BLANK_FORMS.make]);
    const preview = await drawer.play(request);
    expect(offeredChip(drawer.sketch, preview, 'it', field(path))).toEqual({
      ...field(path),
      ...(asks && { else: EMPTY }),
    });
  },
);

test('a second field makes two rows of a value, and replaces only a number or the proposal', () => {
  const [sky, usd] = [field('weather.sky'), field('rates.usd')];
  const second = (value: unknown, proposed?: object) =>
    withSecondField(value, usd, proposed, ({ $field }) => $field.split('.')[1]);
  expect(second(sky, field('request'))).toEqual({ sky, usd });
  expect([second(sky, sky), second(usd), second(900)]).toEqual([undefined, undefined, undefined]);
});

test.each([
  [field('request.n'), { query: { n: '1' } }, true],
  [field('request.n'), { body: {}, params: { n: '1' } }, true],
  [field('request-parts.headers.n'), { body: {}, headers: { n: '1' } }, true],
  [field('request.n'), { body: { n: '1' }, headers: { 'content-type': FORM_TYPE } }, true],
  [field('request.n'), { body: { n: '1' } }, false],
])('%j of %j can be compared with a typed 1: %s', async (left, request, works) => {
  const drawer = drawn(['it', BLANK_FORMS.if]);
  const condition = fitted(drawer.sketch, await drawer.play(request), {
    left,
    test: 'is',
    right: 1,
  });
  drawer.change('it', { ...BLANK_FORMS.if, conditions: [condition] });
  const { result, error } = (await drawer.play(request)).cards.get('it');
  expect([result.ok === true, error === undefined]).toEqual([works, works]);
});

test('a stand-in that could never be compared is amber, although the example has the field', () => {
  const faultsWith = (condition: object) =>
    drawn(['it', { ...BLANK_FORMS.if, conditions: [condition] }]).faults.filter(
      (fault) => !fault.endsWith('outcome'),
    );
  const left = { ...field('request.plan'), else: 0 };
  expect(faultsWith({ left, test: 'is', right: 'team' })).toEqual(['it or-else']);
  expect(faultsWith({ left, test: 'is', right: 1 })).toEqual([]);
  expect(faultsWith({ left, test: 'is', right: 'team', isUntyped: true })).toEqual([]);
  expect(
    faultsWith({ left: { ...left, else: 'none' }, test: '>', right: 1, isUntyped: true }),
  ).toEqual(['it or-else']);
});

test('a key whose chip lacks only its stand-in asks for that', () => {
  const key = { $text: ['hits:', { ...field('request.page'), else: EMPTY }] };
  const { sketch } = drawn(['it', { block: 'get', key }]);
  expect(faultsOf(sketch)[0].headline).toEqual([
    'The field `page` may be missing.',
    'Click `page`, and say what happens without it.',
  ]);
});

test('the number of a second block does not run into the status in its name', () => {
  const { document } = drawn(['respond-200', put()], ['put-k', put()]).sketch;
  expect(
    ['respond-200', 'put-k', 'respond-404'].map((name) => unusedNameOf(document, name)),
  ).toEqual(['respond-200-2', 'put-k2', 'respond-404']);
});

describe('after a join', () => {
  const joined = (yes: [string, object], no: [string, object]) => {
    const drawer = drawn(
      ['big', BIG],
      [...yes, 'big Yes'],
      [...no, 'big No'],
      ['it', put(), yes[0]],
    );
    drawer.connect(no[0], 'it');
    return drawer;
  };
  const add = (amount: number) => ({ block: 'add', number: field('request.total'), amount });
  const make = (name: string) => [name, { block: 'make', name, value: 1 }];
  const offered = async (drawer: Drawer, chip: object, holders?: object[]) =>
    offeredChip(drawer.sketch, await drawer.play({ body: { total: 1 } }), 'it', chip, holders);

  test('a sum comes with that of the other way, and the two need no further stand-in', async () => {
    const drawer = joined(['add', add(-50)], ['add2', add(4.9)]);
    const chip = await offered(drawer, field('add'));
    expect(chip).toEqual({ $field: 'add', else: field('add2') });
    drawer.change('it', put(chip));
    expect(drawer.faults).toEqual([]);
    expect((await drawer.play({ body: { total: 0.2 } })).cards.get('it').result).toBe(5.1);
    drawer.change('it', put({ $field: 'add', else: field('add') }));
    expect(drawer.faults).toEqual(['it or-else']);
  });

  test('a field of another name is not guessed, and asks for nothing once it is chosen', async () => {
    const drawer = joined(make('rebate'), make('fee'));
    expect(await offered(drawer, field('rebate'))).toEqual({ $field: 'rebate', else: EMPTY });
    expect(await offered(drawer, field('fee'), [field('rebate')])).toEqual(field('fee'));
  });
});

test('a Respond begins with 500 after a failure, and an Add never with a whole request', async () => {
  const drawer = drawn(['pay', post()], ['add', BLANK_FORMS.add, 'pay']);
  drawer.add('log', put(), { kind: 'after', from: 'pay', output: FAILED });
  drawer.add('sorry', BLANK_FORMS.respond, 'log');
  drawer.add('fine', BLANK_FORMS.respond, 'add');
  const preview = await drawer.play({ body: { total: 1 } });
  expect(['sorry', 'fine', 'add'].map((id) => firstFormOf(drawer.sketch, preview, id))).toEqual([
    { block: 'respond', status: 500 },
    undefined,
    undefined,
  ]);
});

test('a field of a wait for a value asks for an or else, unless its timeout goes another way', async () => {
  const drawer = drawn(['paid', { wait: {} }], ['it', put(field('paid.amount')), 'paid']);
  const offered = async () =>
    offeredChip(drawer.sketch, await drawer.play({}), 'it', field('paid.amount'));
  expect([drawer.faults, await offered()]).toEqual([
    ['it or-else', 'paid outcome'],
    field('paid.amount'),
  ]);
  drawer.change('it', put({ ...field('paid.amount'), orFail: true }));
  expect(drawer.faults).toEqual(['paid outcome']);
  drawer.change('it', put(field('paid.amount')));
  drawer.add('late', put(), { kind: 'after', from: 'paid', output: { when: 'timeout' } });
  expect([drawer.faults, await offered()]).toEqual([[], field('paid.amount')]);
  expect(usedFieldsOf(drawer.sketch.document.nodes, 'paid')).toEqual(['amount']);
});

test('a second Put on one way does not begin with the value of the first', async () => {
  const drawer = drawn(['first', put(field('request'))], ['it', BLANK_FORMS.put, 'first']);
  expect(firstFormOf(drawer.sketch, await drawer.play({}), 'it')).toBeUndefined();
});

test('an If takes a missing parameter as no value, but asks before it compares amounts', async () => {
  const drawer = drawn(['it', BLANK_FORMS.if]);
  const [{ sketch }, preview] = [drawer, await drawer.play({})];
  const left = offeredChip(sketch, preview, 'it', field('request.n'));
  const [equal, above] = [
    { left, test: 'is', right: 1 },
    { left, test: '>', right: 1 },
  ];
  expect(fitted(sketch, preview, equal).left).toEqual({ $field: 'request.n', leaveOut: true });
  expect(fitted(sketch, preview, above, equal).left).toEqual({ $field: 'request.n', else: EMPTY });
  expect(fitted(sketch, preview, above, above).left).toEqual(left);
});

test('a stored chip may tell a missing field from null', async () => {
  const [tip, url] = [field('request.tip'), 'https://pay.example/'];
  const drawer = drawn(
    ['add', { block: 'add', number: 5, amount: { ...tip, else: 0, onlyIf: 'null' } }],
    [
      'send',
      {
        block: 'request',
        method: 'POST',
        url,
        body: { ...tip, leaveOut: true, onlyIf: 'missing' },
      },
    ],
  );
  const playedWith = async (body: object) => {
    const { cards } = await drawer.play({ body });
    return [
      cards.get('add').error?.message ?? cards.get('add').result,
      cards.get('send').operations[0].body,
    ];
  };
  expect(await playedWith({ tip: null })).toEqual([5, 'null']);
  expect(await playedWith({})).toEqual(['The field tip is missing.', undefined]);
});
