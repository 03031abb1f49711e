import { expect, test } from 'vitest';
import { FAILED } from '../../base/blocks/outcomes.ts';
import { dataValue } from '../../base/document/form-values.ts';
import { ORDERED_FORMS } from '../../base/blocks/code/order.ts';
import { Drawer } from './testkit/drawer.ts';
import { exampleWordsOf } from '../example/example-words.ts';
import { callerGetsOf } from '../example/use-caller-gets.ts';
import { joinOf } from '../drawing/join.ts';
import { readable, TIMED_OUT, UNKNOWN } from '../../base/blocks/preview.ts';

const field = (name: string, reading = {}) => ({ $field: `request.${name}`, ...reading });
const BODY = {
  n: 5,
  digits: '40',
  text: 'abc',
  none: null,
  yes: true,
  blank: '',
  list: [1, 2],
  'a.b': 1,
};

async function played(form: object, rest?: object) {
  const drawer = new Drawer();
  drawer.add('it', form);
  const { result, error, operations } = (await drawer.play({ body: BODY }, rest)).cards.get('it');
  return error?.message ?? operations[0] ?? result;
}

test.each([
  [field('n'), '>', 4, true],
  [field('n'), '<=', 4, false],
  [field('n'), 'is', 5, true],
  [field('text'), 'is not', 'abc', false],
  [field('list'), 'is', [1, 2], true],
  [field('text'), 'contains', 'bc', true],
  [field('list'), 'contains', 3, false],
  [field('digits', { as: 'number' }), '>=', 40, true],
  [field('list', { as: 'count' }), 'is', 2, true],
  [field('gone'), 'is empty', undefined, true],
  [field('blank'), 'is not empty', undefined, false],
  [field('gone', { else: 0 }), '<', 1, true],
  [field('gone'), 'is', 1, 'The field gone is missing.'],
  [field('none'), 'is not', 1, 'The field none has no value to compare.'],
  [
    field('digits'),
    'is',
    40,
    'The field digits is "40", which cannot be compared with 40. Read a text',
  ],
  [field('digits'), '>', '9', 'Read both as numbers.'],
  [field('yes'), 'is', 'true', 'cannot be compared'],
  [field('list'), 'contains', '1', 'cannot be compared'],
])('If %j %s %j', async (left, name, right, expected) => {
  const result = await played({
    block: 'if',
    match: 'all',
    conditions: [{ left, test: name, right }],
  });
  expect(result).toEqual(
    typeof expected === 'string' ? expect.stringContaining(expected) : { ok: expected },
  );
});

test.each([
  [field('digits'), 'is', 40, true],
  [field('digits'), 'is', '040', false],
  [field('digits'), '>', 9, true],
  [field('digits'), '>', '9', true],
  [field('digits'), 'contains', 4, true],
  [field('text'), 'is', 1, false],
  [field('text'), 'is not', true, true],
  ['true', 'is', field('yes'), true],
  [field('list'), 'contains', '2', true],
  [field('gone', { else: 0 }), 'is', '1', false],
  [field('gone', { else: '' }), 'is not', 1, true],
  [field('gone', { leaveOut: true }), 'is not', 1, true],
  [field('gone', { leaveOut: true }), 'is', field('none', { leaveOut: true }), false],
  [field('gone', { leaveOut: true }), '<', 1, false],
  ['x', '>', 1, `"x" cannot be compared with 1. ${ORDERED_FORMS}.`],
  [
    field('text'),
    '>',
    1,
    `The field text is "abc", which cannot be compared with 1. ${ORDERED_FORMS}.`,
  ],
  [
    field('n'),
    '>',
    field('text'),
    `The field text is "abc", which cannot be compared with 5. ${ORDERED_FORMS}.`,
  ],
])('with a side from the URL, If %j %s %j', async (left, name, right, expected) => {
  const conditions = [{ left, test: name, right, isUntyped: true }];
  expect(await played({ block: 'if', match: 'all', conditions })).toEqual(
    typeof expected === 'string' ? expected : { ok: expected },
  );
});

const NOON = '2027-01-04T12:00:00.000Z';

test.each([
  ['2027-01-04T15:00:00+09:00', '>', NOON, false],
  ['2027-01-04T09:31:00-05:00', '>', NOON, true],
  ['2027-01-04 15:31:07Z', '>', NOON, true],
  ['2027-01-04t13:00:00+01:00', '>=', NOON, true],
  ['2027-01-04 13:00:00+01', '>', NOON, false],
  ['2027-01-04T12:00:00.000000001Z', '>', NOON, true],
  ['2027-01-04', '<=', '2027-01-04', true],
  ['2026-12-31', '<', '2027-01-04', true],
  ['2027-01-04 23:00:00', '<', NOON, ORDERED_FORMS],
  ['2027-02-30', '<', '2027-03-05', ORDERED_FORMS],
  ['31.12.2020', '<', '2027-01-04', ORDERED_FORMS],
  ['Mon, 01 Jan 2001 00:00:00 GMT', '<', NOON, ORDERED_FORMS],
  ['9,50', '>', '10,00', ORDERED_FORMS],
  ['20.00', '>', '1,000', ORDERED_FORMS],
  ['b', '>', 'a', ORDERED_FORMS],
  [NOON, '<=', { $run: 'day' }, 'Use start time in place of start day'],
  [{ $run: 'time' }, '<=', '2027-01-04', 'Use start day in place of start time'],
  ['17841405822304914', 'is', 17_841_405_822_304_914, true],
  [field('text', { isList: true }), 'contains', 'bc', false],
  [field('text', { isList: true }), 'contains', 'abc', true],
])('If %j %s %j gives %j', async (left, name, right, expected) => {
  const conditions = [{ left, test: name, right }];
  expect(await played({ block: 'if', match: 'all', conditions })).toEqual(
    typeof expected === 'string' ? expect.stringContaining(expected) : { ok: expected },
  );
});

test.each([
  [{}, 'The field blank is empty, which counts as missing in a URL.'],
  [{ else: 'none' }, expect.objectContaining({ url: 'https://crm.example/?email=none' })],
  [{ mayBeEmpty: true }, expect.objectContaining({ url: 'https://crm.example/?email=' })],
])('an empty field in a URL, with the choices %j', async (choices, expected) => {
  const url = { $text: ['https://crm.example/?email=', field('blank', choices)] };
  expect(await played({ block: 'request', method: 'GET', url })).toEqual(expected);
});

test('conditions are tested in order, so an earlier one guards a later one', async () => {
  const conditions = [
    { left: field('gone'), test: 'is not empty' },
    { left: field('gone'), test: '>', right: 1 },
  ];
  expect(await played({ block: 'if', match: 'all', conditions })).toEqual({ ok: false });
  expect(await played({ block: 'if', match: 'any', conditions })).toBe(
    'The field gone is missing.',
  );
});

test.each([
  [field('digits'), 41],
  [field('gone', { else: 0 }), 1],
  [field('blank'), 'The field blank is "", which is no number.'],
  [field('yes'), 'The field yes is true, which is no number.'],
  [field('list'), 'The field list is [1,2], which is no number.'],
])('Add 1 to %j', async (number, expected) => {
  expect(await played({ block: 'add', number, amount: 1 })).toEqual(expected);
});

test.each([
  [59.99, -50, 9.99],
  [0.1, '0.2', 0.3],
  [1e-7, 2.5e-8, 1.25e-7],
  [Number.MAX_SAFE_INTEGER - 1, 1, Number.MAX_SAFE_INTEGER],
  [1e21, 1e21, 2e21],
  [1e-200, 1e-200, 2e-200],
])('%j and %j give %j', async (number, amount, sum) => {
  expect(await played({ block: 'add', number, amount })).toBe(sum);
});

test('a value keeps its type, leaves out what is missing, and data is never taken for a chip', async () => {
  const value = {
    ...{ n: field('n'), none: field('none'), gone: field('gone', { leaveOut: true }) },
    list: [field('gone', { leaveOut: true }), field('gone', { else: field('text') })],
    text: { $text: ['Sum: ', field('list', { as: 'lines' })] },
    dotted: { $field: ['request', 'a.b'] },
    data: dataValue({ $field: 'request.n', inner: { $text: [] } }),
  };
  expect(await played({ block: 'make', name: 'v', value })).toEqual({
    ...{ n: 5, none: null, list: ['abc'], text: 'Sum: 1\n2', dotted: 1 },
    data: { $field: 'request.n', inner: { $text: [] } },
  });
});

test('the start day is that of its zone, and is shifted by calendar days', async () => {
  const value = [
    { $run: 'day' },
    { $run: 'day', zone: 'Europe/Berlin' },
    { $run: 'day', zone: 'Europe/Berlin', days: 1 },
    { $run: 'time', days: -1 },
  ];
  // The next day has 23 hours in Berlin.
  const startedAtMs = Date.parse('2027-03-26T23:30:00Z');
  expect(await played({ block: 'make', name: 'v', value }, { startedAtMs })).toEqual([
    '2027-03-26',
    '2027-03-27',
    '2027-03-28',
    '2027-03-25T23:30:00.000Z',
  ]);
});

const URL = 'https://mail.example/send';
const sentence = async (drawer: Drawer, body: object, rest?: object) => {
  const { lead, rest: words } = exampleWordsOf(drawer.sketch, await drawer.play({ body }, rest));
  return `${lead} ${words}`;
};

test('the example takes its way, and a card that it passes by still shows what it would do', async () => {
  const drawer = new Drawer();
  drawer.add('big', {
    block: 'if',
    match: 'all',
    conditions: [{ left: field('total'), test: '>', right: 500 }],
  });
  drawer.add('ask', { wait: { answer: 'yes-no' } }, 'big Yes');
  drawer.add(
    'pay',
    { block: 'request', method: 'POST', url: URL, body: { amount: field('total') } },
    'ask Yes',
  );
  expect(await sentence(drawer, { total: 640 })).toBe(
    'This example waits for Yes and sends `POST /send`.',
  );
  expect(await sentence(drawer, { total: 40 })).toBe('This example sends and puts nothing.');
  expect(await sentence(drawer, {})).toBe(
    'This example is refused, and nothing runs. The field total is missing.',
  );
  expect(await sentence(drawer, { total: true })).toBe(
    `This example fails at big. The field total is true, which cannot be compared with 500. ${ORDERED_FORMS}.`,
  );
  const late = { known: (card: string) => (card === 'ask' ? { result: TIMED_OUT } : undefined) };
  expect(await sentence(drawer, { total: 640 }, late)).toBe(
    'This example fails at ask. ask has timed out.',
  );
  expect((await drawer.play({ body: { total: 40 } })).cards.get('pay')).toMatchObject({
    way: 'skipped',
    operations: [{ body: '{"amount":40}' }],
  });
});

test('a field of the request that does not fit takes no line from Failed', async () => {
  const drawer = new Drawer();
  const body = { $text: ['Dear ', field('name')] };
  drawer.add('mail', { block: 'request', method: 'POST', url: URL, body });
  const failed = { kind: 'after', from: 'mail', output: FAILED };
  drawer.add('bounced', { block: 'put', key: 'bounced', value: 1 }, failed);
  expect(await sentence(drawer, { name: [] })).toContain('This example fails at mail.');
});

const PAGES = { by: 'link', items: ['n'], next: ['next'], atMost: 2 };

/** `load` fails, and `note` needs both that failure and the way `other`. */
function failureIntoJoin(first: object, other: string) {
  const drawer = new Drawer();
  drawer.add('load', { block: 'request', method: 'GET', url: URL, pages: PAGES });
  drawer.add('first', first);
  const failed = { kind: 'after', from: 'load', output: FAILED };
  drawer.add('note', { block: 'put', key: 'note', value: 1 }, failed);
  drawer.connect(other, 'note');
  drawer.edit(joinOf(drawer.sketch, drawer.sketch.card('note')).and);
  drawer.add('answer', { block: 'respond', status: 201, body: {} }, 'note');
  return drawer;
}

const ifBig = (left: object) => ({
  block: 'if',
  match: 'all',
  conditions: [{ left, test: '>', right: 5 }],
});
const FAILS = 'This example fails at load. Page 1 has no list in n.';

test.each([
  ['runs', ifBig(field('big')), 'first Yes', 'and responds 201.', 201],
  ['is skipped', ifBig(field('big')), 'first No', FAILS, 500],
  ['is skipped after a wait', { wait: { answer: 'yes-no' } }, 'first No', FAILS, 202],
  [
    'may run',
    ifBig(field('open')),
    'first Yes',
    'It is not known yet whether the failure of load is handled.',
    undefined,
  ],
])('the example fails unless the card behind Failed runs: it %s', async (...row) => {
  const [, first, other, words, status] = row;
  const drawer = failureIntoJoin(first, other);
  const body = { big: 9, open: UNKNOWN };
  const known = (card: string) => (card === 'load' ? { result: { n: 4 } } : undefined);
  expect(await sentence(drawer, body, { known })).toContain(words);
  const preview = await drawer.play({ body }, { known });
  expect(callerGetsOf(drawer.sketch, preview, undefined).status).toBe(status);
});

const MAIL = {
  block: 'request',
  method: 'POST',
  url: URL,
  body: { $text: ['Dear ', field('name')] },
};

test.each([
  ['another such field', MAIL, 400],
  ['a page without a list', { block: 'request', method: 'GET', url: URL, pages: PAGES }, undefined],
])(
  'the status of two failures side by side is known only if they agree: a field that does not fit and %s',
  async (_cause, other, status) => {
    const drawer = new Drawer();
    drawer.add('one', MAIL);
    drawer.add('other', other);
    const known = (card: string) => (card === 'other' ? { result: { n: 4 } } : undefined);
    const preview = await drawer.play({ body: { name: [] } }, { known });
    const failed = { way: 'runs', error: expect.anything() };
    expect(Object.fromEntries(preview.cards)).toMatchObject({ one: failed, other: failed });
    expect(callerGetsOf(drawer.sketch, preview, undefined).status).toBe(status);
  },
);

test('the headline names the operations in the order of the drawing', async () => {
  const drawer = new Drawer();
  drawer.add('keep', { block: 'put', key: 'order', value: 1 });
  drawer.add('ask', { wait: { answer: 'yes-no' } }, 'keep');
  drawer.add('pay', { block: 'request', method: 'POST', url: URL }, 'ask Yes');
  expect(await sentence(drawer, {})).toBe(
    'This example puts `order`, waits for Yes and sends `POST /send`.',
  );
});

test('an unknown answer reads as ?, and decides nothing', async () => {
  const drawer = new Drawer();
  drawer.add('load', { block: 'request', method: 'GET', url: URL });
  drawer.add(
    'big',
    {
      block: 'if',
      match: 'all',
      conditions: [{ left: { $field: 'load.n' }, test: '>', right: 1 }],
    },
    'load',
  );
  drawer.add(
    'keep',
    {
      block: 'put',
      key: { $text: ['n:', { $field: 'load.id' }] },
      value: { n: { $field: 'load.n' } },
    },
    'big Yes',
  );
  const { way, operations } = (await drawer.play({})).cards.get('keep');
  expect([way, readable(JSON.stringify(operations))]).toEqual([
    'maybe',
    '[{"kind":"put","key":"n:?","value":{"n":?}}]',
  ]);
});

test('a For each filters, plays its row for each item, and counts two items of one key', async () => {
  const [drawer, box] = [new Drawer(), { kind: 'box', box: 'all' }];
  const key = { $text: ['sold:', { $item: 'sku' }] };
  drawer.add('all', {
    block: 'each',
    list: field('lines'),
    match: 'all',
    conditions: [{ left: { $item: 'n' }, test: '>', right: 0 }],
  });
  drawer.add('get', { block: 'get', key }, box);
  drawer.add(
    'add',
    { block: 'add', number: { $field: 'get', else: 0 }, amount: { $item: 'n' } },
    box,
  );
  drawer.add('put', { block: 'put', key, value: { $field: 'add' } }, box);
  drawer.add(
    'many',
    { block: 'if', match: 'all', conditions: [{ left: { $field: 'add' }, test: '>', right: 2 }] },
    box,
  );
  drawer.add('mail', { block: 'request', method: 'POST', url: URL }, box);
  const lines = [
    { sku: 'tea', n: 2 },
    { sku: 'pot', n: 0 },
    { sku: 'tea', n: 3 },
  ];
  const { result, operations } = (await drawer.play({ body: { lines } })).cards.get('all');
  expect(result).toMatchObject({ items: [lines[2]], count: 1, failed: 0 });
  expect(
    operations.filter(({ kind }) => kind !== 'get').map(({ value, url }) => value ?? url),
  ).toEqual([2, 5, URL]);
});

test('the headline tells of items that fail although the others continue, by the name of the chip', async () => {
  const [drawer, box] = [new Drawer(), { kind: 'box', box: 'all' }];
  drawer.add('all', { block: 'each', list: field('list'), match: 'all', conditions: [] });
  drawer.add('read', { block: 'get', key: 'posted' }, box);
  drawer.add('mail', { block: 'request', method: 'POST', url: URL }, box);
  drawer.add('keep', { block: 'put', key: 'posted', value: { $field: 'read' } }, box);
  expect(await sentence(drawer, BODY)).toBe(
    '2 of 2 items would fail at keep. The field posted is missing.',
  );
});

test('the headline tells of a key that is read and then put, unless the level prevents the race', async () => {
  const drawer = new Drawer();
  drawer.edit([{ type: 'configure', consistency: 'causal' }]);
  drawer.add('read', { block: 'get', key: 'hits' });
  drawer.add('keep', { block: 'put', key: 'hits', value: 1 }, 'read');
  expect(await sentence(drawer, {})).toContain('two concurrent runs can lose an update');
  drawer.edit([{ type: 'configure', consistency: 'serializable' }]);
  expect(await sentence(drawer, {})).toBe('This example puts `hits`.');
});

test('a block that the example passes by says that it would fail, unless an If tests its source', async () => {
  const doubtBehind = async (left: object) => {
    const drawer = new Drawer();
    drawer.add('read', { block: 'get', key: 'hits' });
    const conditions = [{ left, test: 'is not empty' }];
    drawer.add('it', { block: 'if', match: 'all', conditions }, 'read');
    drawer.add('tell', { block: 'respond', status: 200, body: { $field: 'read' } }, 'it Yes');
    return (await drawer.play({ body: {} })).cards.get('tell').doubt;
  };
  expect(await doubtBehind(field('preview'))).toBe('On this path: The field hits is missing.');
  expect(await doubtBehind({ $field: 'read' })).toBeUndefined();
});

test('it tells of the race also on a way that the example does not take', async () => {
  const drawer = new Drawer();
  drawer.edit([{ type: 'configure', consistency: 'causal' }]);
  const key = (reading: object) => ({ $text: ['hits:', field('page', reading)] });
  drawer.add('read', { block: 'get', key: key({ else: 'home' }) });
  drawer.add(
    'it',
    { block: 'if', match: 'all', conditions: [{ left: field('n'), test: 'is', right: 1 }] },
    'read',
  );
  drawer.add('keep', { block: 'put', key: 'other', value: 1 }, 'it Yes');
  expect(await sentence(drawer, { n: 2, page: 'a' })).toBe('This example sends and puts nothing.');
  drawer.change('keep', { block: 'put', key: key({}), value: 1 });
  expect(await sentence(drawer, { n: 2, page: 'a' })).toContain('can lose an update');
});
