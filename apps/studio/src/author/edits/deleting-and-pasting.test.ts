// Deleting and pasting never make a card run in other cases, or on other values, without a mark.
import { describe, expect, test } from 'vitest';
import { FAILED } from '../../base/blocks/outcomes.ts';
import { fromDagBody, toDagBody } from '../../base/document/document.ts';
import { chipAt } from '../../base/document/form-values.ts';
import { parseStored, printStored } from '../../base/document/stored-document.ts';
import { currentDocument } from '../../base/document/undo-history.ts';
import { removeReceiverCommands, renameCommands } from '../drawing/card-edits.ts';
import { portFieldCommands, portFieldsOf } from '../drawing/form-edits.ts';
import { joinOf } from '../drawing/join.ts';
import { connectCommands } from '../drawing/line-edits.ts';
import { BLANK_FORMS } from './testkit/blank-forms.ts';
import { Drawer } from './testkit/drawer.ts';

const field = (path: string) => ({ $field: path });
const put = (value: unknown = 1) => ({ block: 'put', key: 'k', value });
const when = (name: string) => ({
  ...BLANK_FORMS.if,
  conditions: [{ left: field(`request.${name}`), test: 'is', right: true }],
});
const EACH = { ...BLANK_FORMS.each, list: ['a', 'b'] };
const BOX = { kind: 'box', box: 'all' };

function drawn(...cards: [id: string, card: object, after?: unknown][]) {
  const drawer = new Drawer();
  for (const [id, card, after] of cards) expect(drawer.add(id, card, after)).toBeUndefined();
  return drawer;
}

const faultsOf = ({ faults }: Drawer) => faults.filter((fault) => !fault.endsWith('outcome'));
const bodyOf = (drawer: Drawer) => toDagBody(drawer.sketch.document);
const wayOf = async (drawer: Drawer, id: string, body: object) =>
  (await drawer.play({ body })).cards.get(id).way;

describe('a chip in a port', () => {
  function guarded(path = 'request.total') {
    const drawer = drawn(
      ['ok', when('ok')],
      ['log', put(), 'ok Yes'],
      ['charge', { function: 'wrap' }, 'log'],
    );
    drawer.edit(portFieldCommands(drawer.sketch, 'charge', 'x', field(path)));
    return drawer;
  }

  test.each<[string, (drawer: Drawer) => unknown]>([
    ['the cards before it', (drawer) => drawer.remove('ok', 'log')],
    ['its line', (drawer) => drawer.cut('log > charge')],
  ])('does not keep its card running without %s', async (_, remove) => {
    const drawer = guarded();
    remove(drawer);
    expect(drawer.lines.filter((line) => line.includes('charge'))).toEqual([]);
    expect(faultsOf(drawer)).toEqual(['charge grey', 'charge chip']);
    expect(await wayOf(drawer, 'charge', { ok: false })).toBe('skipped');
  });

  test('stays in its port through a rename and a reload, and comes again with a line', () => {
    const drawer = guarded();
    const { edges } = bodyOf(drawer);
    drawer.cut('log > charge');
    drawer.edit(renameCommands(drawer.sketch, 'charge', 'pay'));
    expect(portFieldsOf(drawer.sketch, drawer.sketch.card('pay'), 'x')).toMatchObject([
      { chip: field('request.total') },
    ]);
    const stored = parseStored(printStored({ history: drawer.history, saved: undefined }));
    expect(currentDocument(stored.history).unfilled).toHaveLength(1);
    drawer.edit(renameCommands(drawer.sketch, 'pay', 'charge'));
    drawer.connect('log', 'charge');
    expect([faultsOf(drawer), new Set(bodyOf(drawer).edges)]).toEqual([[], new Set(edges)]);
  });

  test('draws no line in a copy that lacks the cards between', () => {
    const drawer = drawn(
      ['a', put()],
      ['ok', when('ok'), 'a'],
      ['f', { function: 'needs' }, 'ok Yes'],
    );
    drawer.edit(portFieldCommands(drawer.sketch, 'f', 'x', field('a')));
    const { lines } = drawer;
    expect(drawer.copy('a', 'ok', 'f').edges.filter(({ to }) => to === 'f')).toHaveLength(2);
    drawer.paste(drawer.copy('a', 'f'));
    expect(drawer.lines).toEqual(lines);
    expect(faultsOf(drawer)).toEqual(['a2 grey', 'f2 grey', 'f2 empty']);
  });

  test('is amber without its source, until it is taken out', () => {
    const [drawer, other] = [guarded('log'), guarded()];
    drawer.remove('log');
    expect(faultsOf(drawer)).toEqual(['charge chip']);
    drawer.edit(portFieldCommands(drawer.sketch, 'charge', 'x', undefined));
    expect(faultsOf(drawer)).toEqual([]);
    other.edit(removeReceiverCommands(other.sketch));
    expect(faultsOf(other)).toContain('charge chip');
  });

  test('that is needed is amber once a line lets its card run without it', () => {
    const drawer = drawn(
      ['ok', when('ok')],
      ['log', put(), 'ok Yes'],
      ['f', { function: 'needs' }, 'log'],
    );
    drawer.edit(portFieldCommands(drawer.sketch, 'f', 'x', field('log')));
    expect(faultsOf(drawer)).toEqual([]);
    drawer.connect('ok No', 'f');
    expect(faultsOf(drawer)).toEqual(['f or-else']);
  });

  test('that may lack a required value can be replaced only by a field that is always there', () => {
    const drawer = drawn(
      ['pay', put()],
      ['log', put(), 'pay'],
      ['f', { function: 'needs' }, 'log'],
    );
    const choose = (path: string) =>
      drawer.edit(portFieldCommands(drawer.sketch, 'f', 'x', field(path)));
    choose('pay');
    drawer.edit(connectCommands(drawer.sketch, { from: 'pay', output: FAILED }, 'f'));
    expect(faultsOf(drawer)).toEqual(['f or-else']);
    expect(choose('log')).toBe(
      'f can run without log, and x needs a value. Give it a fixed value for that case first.',
    );
    expect(choose('request.id')).toBeUndefined();
    expect(faultsOf(drawer)).toEqual([]);
  });

  test.each([
    ['log', 'log > f'],
    [{ kind: 'after', from: 'pay', output: FAILED }, 'pay > f'],
  ])('of an error draws no line, and leaves none behind (%#)', (where, line) => {
    const drawer = drawn(
      ['pay', put()],
      ['log', put(), { kind: 'after', from: 'pay', output: FAILED }],
      ['f', { function: 'wrap' }, where],
    );
    const { lines } = drawer;
    const message = chipAt({ node: 'pay', isError: true, names: ['message'] });
    expect(drawer.edit(portFieldCommands(drawer.sketch, 'f', 'y', message))).toBeUndefined();
    expect(drawer.lines).toEqual(lines);
    drawer.cut(line);
    expect(bodyOf(drawer).edges.filter(({ to }) => to === 'f')).toEqual([]);
  });

  test('does not start a card that has only a line into another port left', async () => {
    const drawer = guarded();
    drawer.add('other', put(), 'ok No');
    drawer.connect('other', 'charge', 'y');
    drawer.cut('log > charge');
    expect(await wayOf(drawer, 'charge', { ok: true, total: 1 })).toBe('skipped');
  });
});

describe('grey is', () => {
  test('a For each that has lost its line, and a pasted one', () => {
    const drawer = drawn(['ok', when('ok')], ['all', EACH, 'ok Yes'], ['keep', put(), BOX]);
    drawer.paste(drawer.copy('all'));
    drawer.remove('ok');
    expect([drawer.lines, faultsOf(drawer)]).toEqual([[], ['all grey', 'all2 grey']]);
    drawer.connect('@start', 'all');
    expect(faultsOf(drawer)).toEqual(['all2 grey']);
  });

  test('a function after a grey one that is deleted', () => {
    const drawer = new Drawer({
      nodes: ['a', 'b', 'c'].map((id) => ({ id, function: 'wrap' })),
      edges: [
        { from: 'a', to: 'b', when: 'result.ok' },
        { from: 'b', to: 'c' },
      ],
    });
    drawer.remove('a', 'b');
    expect(drawer.faults).toEqual(['c grey']);
  });
});

describe('deleting a card between two joins', () => {
  function joined(first: 'and' | 'or', second: 'and' | 'or') {
    const drawer = drawn(
      ...['a', 'b', 'c'].map((id) => [id, when(id)]),
      ['log', put(), 'a Yes'],
      ['pay', put(), 'log'],
    );
    drawer.connect('b Yes', 'log');
    drawer.edit(joinOf(drawer.sketch, drawer.sketch.card('log'))[first]);
    drawer.connect('c Yes', 'pay');
    drawer.edit(joinOf(drawer.sketch, drawer.sketch.card('pay'))[second]);
    return drawer;
  }
  const BODIES = [0, 1, 2, 3, 4, 5, 6, 7].map((n) => ({ a: n > 3, b: n % 4 > 1, c: n % 2 > 0 }));
  const waysOf = (drawer: Drawer) => Promise.all(BODIES.map((body) => wayOf(drawer, 'pay', body)));

  test.each([
    ['and', 'and'],
    ['or', 'or'],
    ['or', 'and'],
  ])('keeps the runs of %s, then %s', async (first, second) => {
    const drawer = joined(first, second);
    const ways = await waysOf(drawer);
    drawer.remove('log');
    expect([await waysOf(drawer), faultsOf(drawer)]).toEqual([ways, []]);
  });

  test('asks again if no join says the same', () => {
    const drawer = joined('and', 'or');
    drawer.remove('log');
    expect(faultsOf(drawer)).toEqual(['pay join']);
  });
});

describe('names', () => {
  const add = (number: unknown) => ({ block: 'add', number, amount: 1 });

  test('of pasted cards differ from all others, also in a box', async () => {
    const from = drawn(
      ['add', add(100)],
      ['all', { ...EACH, list: [1] }, 'add'],
      ['add2', add({ $item: '' }), BOX],
      ['keep', put(field('add')), BOX],
    );
    const drawer = drawn(['add', add(0)]);
    drawer.paste(from.copy('add', 'all'));
    drawer.connect('@start', drawer.sketch.drawing.cards[1].id);
    expect((await drawer.play({})).cards.get('keep').operations).toMatchObject([{ value: 101 }]);
  });

  test('that a chip still has go to no new or pasted card', () => {
    const drawer = drawn(['add', add(1)], ['keep', put(field('add')), 'add']);
    const copy = drawer.copy('add');
    drawer.remove('add');
    drawer.paste(copy);
    drawer.add(undefined, add(2), { kind: 'line', key: drawer.sketch.drawing.lines[0].key });
    expect(faultsOf(drawer)).toEqual(['keep chip', 'add2 grey']);
  });
});

test('a block that is added and deleted leaves no respondWith', () => {
  const drawer = new Drawer({ nodes: [{ id: 'f', function: 'wrap' }] });
  drawer.add('keep', put(), 'f');
  drawer.remove('keep');
  expect(bodyOf(drawer)).not.toHaveProperty('respondWith');
});

test('a DAG that is pasted onto an empty canvas keeps its settings', () => {
  const settings = { respondWith: ['f'], runName: 'f.x' };
  const drawer = new Drawer({ nodes: [] });
  drawer.paste(
    fromDagBody({ nodes: ['f', 'g'].map((id) => ({ id, function: 'wrap' })), ...settings }),
  );
  expect(bodyOf(drawer)).toMatchObject(settings);
});

test('a pasted block has the headers of the request, even after a cut', () => {
  const drawer = drawn(['keep', put()]);
  drawer.change('keep', put(field('request-parts.headers.x-event')));
  const copy = drawer.copy('keep');
  drawer.remove('keep');
  drawer.paste(copy);
  drawer.paste(copy);
  for (const id of ['keep', 'keep2']) drawer.connect('@start', id);
  expect([drawer.lines, drawer.faults]).toEqual([['@start > keep', '@start > keep2'], []]);
});

test.each([undefined, 1, 20])('a box has its concurrency of %s again without its Get', (count) => {
  const drawer = drawn(['all', EACH], ['keep', put(), BOX]);
  const { id, function: _name, ...options } = drawer.sketch.card('all').node;
  drawer.edit([{ type: 'set-options', id, options: { ...options, concurrency: count } }]);
  const before = bodyOf(drawer);
  drawer.add('read', { block: 'get', key: 'k' }, BOX);
  drawer.remove('read');
  expect(bodyOf(drawer)).toEqual(before);
});

describe('among blocks, a port does not open to the caller unmarked', () => {
  function fed() {
    const drawer = drawn(['log', put()], ['f', { function: 'needs' }, { kind: 'apart' }]);
    drawer.connect('log', 'f', 'x');
    return drawer;
  }

  test('when the card that fed it is deleted', () => {
    const drawer = fed();
    drawer.remove('log');
    expect([drawer.lines, drawer.faults]).toEqual([['@start > f'], ['f chip']]);
    drawer.edit(portFieldCommands(drawer.sketch, 'f', 'x', field('request.total')));
    expect(drawer.faults).toEqual([]);
  });

  test('when its line is deleted', () => {
    const drawer = fed();
    drawer.cut('log > f');
    drawer.connect('@start', 'f');
    expect(drawer.faults).toEqual(['f empty']);
  });

  test('when its function is pasted', () => {
    const drawer = fed();
    drawer.paste(drawer.copy('f'));
    expect(drawer.faults).toEqual(['f2 grey', 'f2 empty']);
    drawer.connect('log', 'f2', 'x');
    expect(drawer.faults).toEqual([]);
  });

  test('among functions, a port that loses its source becomes a field of the start', () => {
    const drawer = new Drawer({
      nodes: ['a', 'b'].map((id) => ({ id, function: 'needs' })),
      edges: [{ from: 'a', to: 'b', parameter: 'x' }],
    });
    drawer.paste(drawer.copy('b'));
    drawer.remove('a');
    expect(drawer.faults).toEqual([]);
  });
});
