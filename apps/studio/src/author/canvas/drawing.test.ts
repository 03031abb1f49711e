// What drags draw, what the nodes then say, and which drawings are marked.
import {
  type DagEdge,
  edgeWarningsOf,
  type NodeOutcome,
  openPorts,
  validateDag,
} from '@stormglass/core';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { calleeKey, signatureIn } from '../../base/document/callees.ts';
import { type DagDocument, fromDagBody, toDagBody } from '../../base/document/document.ts';
import { parseStored, printStored } from '../../base/document/stored-document.ts';
import { currentDocument, perform, startHistory } from '../../base/document/undo-history.ts';
import { headlineOf } from '../paths/mark.ts';
import { quickFixesOf, pathsOf } from '../paths/paths.ts';
import { CALLEES, canvasWith, drawn, edited, returned, runOf } from './testkit/drawing.ts';
import { cases } from '../edits/testkit/cases.ts';

const marksOf = (document: DagDocument) => pathsOf(document, CALLEES).marks;
const headlinesOf = (document: DagDocument) => marksOf(document).map(headlineOf);
const sentenceOf = (document: DagDocument, node: string) =>
  pathsOf(document, CALLEES).sentences.get(node);
const published = (document: DagDocument) => fromDagBody(toDagBody(document));
const signatureOf = (node: DagDocument['nodes'][number]) => signatureIn(CALLEES)(calleeKey(node));

/** Presses the first button of the first mark, until none is left. */
function withFixes(document: DagDocument, left = 3): DagDocument {
  const [mark] = marksOf(document);
  const fix =
    mark && quickFixesOf(document, CALLEES, mark).find((offer) => offer.fix.kind === 'edit')?.fix;
  return fix?.kind === 'edit' && left > 0
    ? withFixes(edited(document, fix.commands), left - 1)
    : document;
}

function pressed(document: DagDocument, node: string, word: string): DagDocument {
  return edited(
    document,
    sentenceOf(document, node)!.parts.find(({ text }) => text === word)!.swap!,
  );
}

const ordersOf = <T>(items: readonly T[]): T[][] =>
  items.length < 2
    ? [[...items]]
    : items.flatMap((item, at) => ordersOf(items.toSpliced(at, 1)).map((rest) => [item, ...rest]));

const FAILED: NodeOutcome = { status: 'failed', failure: { type: 'function-failed', detail: '' } };

describe('Tickets', () => {
  const start = drawn(
    canvasWith(
      { basket: 'basket', approve: 'approval', holdSeat: 'holdSeat', pay: 'pay', mail: 'mail' },
      'basket result.total > 500',
      'basket else',
    ),
    ...['basket:seats -> holdSeat', 'holdSeat -> pay.held', 'pay -> mail'],
  );
  const ask = 'basket:total > 500 -> approve';
  const places = { port: ['pay.order'], node: ['pay'], nowhere: [] };
  type Place = keyof typeof places;
  const dragsOf = (yes: Place, otherwise: Place, hasResult: boolean) => [
    ask,
    ...places[yes].map((to) => `approve:Yes -> ${to}`),
    ...places[otherwise].map((to) => `basket:else -> ${to}`),
    ...(hasResult ? ['basket -> pay.order'] : []),
  ];

  /** The same in every order of the drags. */
  function drawing(...choices: Parameters<typeof dragsOf>): DagDocument {
    const [first, ...others] = ordersOf(dragsOf(...choices)).map((drags) => drawn(start, ...drags));
    for (const other of others) expect(toDagBody(other)).toStrictEqual(toDagBody(first!));
    expect(validateDag(first!, signatureIn(CALLEES))).toEqual([]);
    return first!;
  }

  /** The total that pay gets as its order: of a small one, and of a large one after Yes, No and no answer. */
  const paymentsOf = (document: DagDocument) =>
    [[200], [600, true], [600, false], [600]].map(([total, ok]) => {
      const order = { total, seats: ['a1'] };
      const ran = runOf(document, (node, { question }) => {
        if (node !== 'approve') return returned(order);
        return ok === undefined ? FAILED : returned({ ok, question });
      });
      expect(ran?.has('mail')).toBe(ran?.has('pay'));
      return ran?.has('pay') === true
        ? (ran.get('pay')!['order'] as typeof order).total
        : 'not paid';
    });
  const RIGHT = [200, 600, 'not paid', 'not paid'];

  test.each<[Place, Place, boolean]>([
    ['port', 'port', true],
    ['port', 'node', true],
    ['node', 'port', true],
    ['node', 'node', true],
    ['port', 'port', false],
  ])(
    'Yes onto the %s, else onto the %s, result %j: small and approved orders pay',
    (...choices) => {
      const document = drawing(...choices);
      expect(paymentsOf(document)).toEqual(RIGHT);
      expect(headlinesOf(document)).toEqual([]);
      expect(edgeWarningsOf(document, signatureOf)).toEqual([]);
      expect(document.edges.filter((edge) => 'required' in edge)).toEqual([]);
      expect([...pathsOf(document, CALLEES).sentences.values()].map(({ text }) => text)).toEqual([
        'Runs first',
        'Runs when total > 500',
        'Always runs',
        'Runs when approve says Yes, or total ≤ 500',
        'Runs after pay',
      ]);
    },
  );

  test('with both onto the node and no result, order is an input', () => {
    const document = drawing('node', 'node', false);
    expect(headlinesOf(document)).toEqual([]);
    expect(openPorts(document, signatureOf)).toContainEqual({
      node: 'pay',
      name: 'order',
      required: true,
    });
  });

  test.each<[Place, Place, string]>([
    ['port', 'node', 'pay does not run when total ≤ 500.'],
    ['node', 'port', 'pay does not run when approve says Yes.'],
  ])(
    'Yes onto the %s and else onto the %s leave order without a value',
    (yes, otherwise, headline) => {
      const document = drawing(yes, otherwise, false);
      expect(marksOf(document).map((mark) => [headlineOf(mark), mark.title])).toEqual([
        [headline, '`order` lacks a value on one path'],
      ]);
      expect(paymentsOf(withFixes(document))).toEqual(RIGHT);
    },
  );

  test.each<[Place, boolean]>([
    ['port', true],
    ['node', true],
    ['port', false],
  ])(
    'Yes onto the %s, result %j, and else nowhere: the missing line is marked',
    (yes, hasResult) => {
      const document = drawing(yes, 'nowhere', hasResult);
      for (const variant of [document, published(document)]) {
        expect(
          marksOf(variant).map((mark) => [headlineOf(mark), mark.title, mark.missing]),
        ).toEqual([
          [
            'pay and mail do not run when total ≤ 500.',
            'No line leads from else to pay',
            { from: 'basket', to: 'pay', when: 'else' },
          ],
        ]);
        expect(paymentsOf(withFixes(variant))).toEqual(RIGHT);
      }
    },
  );

  test.each<[Place, boolean]>([
    ['port', true],
    ['port', false],
    ['node', true],
    ['nowhere', true],
  ])('Yes nowhere, else onto %s, result %j: Yes leads nowhere', (otherwise, hasResult) => {
    const document = drawing('nowhere', otherwise, hasResult);
    expect(headlinesOf(document)).toContain('Nothing follows “Yes” of the wait approve.');
    expect(paymentsOf(withFixes(document))).toEqual(RIGHT);
  });

  test('an approval that is always asked does not stop a small order, which is marked', () => {
    const drags = dragsOf('node', 'node', true).with(0, 'basket -> approve');
    const document = drawn(start, ...drags);
    expect(headlinesOf(document)).toEqual(['pay also runs when approve says No.']);
    expect(paymentsOf(withFixes(document))).toEqual(RIGHT);
  });

  test('a line that only orders would stand in for the Yes, and its fix keeps the small way open', () => {
    const document = drawn(drawing('node', 'node', true), 'holdSeat -> pay.after');
    expect(headlinesOf(document)).toEqual(['pay also runs when approve says No.']);
    expect(paymentsOf(withFixes(document))).toEqual(RIGHT);
    expect(sentenceOf(withFixes(document), 'pay')?.text).toBe(
      'Runs after holdSeat and when either approve says Yes, or total ≤ 500',
    );
  });

  test('an intended mark stays away after a reload, a publishing and a rename', () => {
    const document = published(drawing('node', 'nowhere', true));
    const [{ kind, node, subject }] = marksOf(document);
    const commands = [{ type: 'set-intent', kind, node, subject, isIntended: true } as const];
    const history = perform(startHistory(document), { label: '', commands });
    const reloaded = currentDocument(
      parseStored(printStored({ history, saved: undefined }))!.history,
    );
    const renamed = edited(published(reloaded), [
      { type: 'rename-node', from: 'pay', to: 'charge' },
      { type: 'rename-node', from: 'basket', to: 'cart' },
    ]);
    expect(pathsOf(renamed, CALLEES)).toMatchObject({ marks: [], intended: [{ node: 'charge' }] });
    expect(headlinesOf(edited(reloaded, [{ ...commands[0]!, isIntended: false }]))).toHaveLength(1);
  });
});

describe('a drop', () => {
  const canvas = canvasWith(
    { a: 'one', b: 'one', c: 'two', n: 'none', ask: 'approval' },
    'a else',
    'a error',
  );
  const question = { value: 'result.question' };

  test.each<[string, Partial<DagEdge>[]]>([
    ['a -> c.y', [{ parameter: 'y' }]],
    ['a -> c', [{ parameter: 'x' }]],
    ['a -> b', [{ parameter: 'x' }]],
    ['a -> n', [{}]],
    ['a -> b.after', [{}]],
    ['a:id -> b', [{ parameter: 'x', value: 'result.id' }]],
    ['a:id -> b.after', [{}]],
    ['a -> ask', [{ parameter: 'question' }]],
    ['a -> ask.until', [{ parameter: 'until' }]],
    ['a:else -> b', [{ when: 'else' }]],
    ['a:error -> b.x', [{ when: 'error' }, { when: 'error', parameter: 'x' }]],
    ['a:else -> ask', [{ when: 'else' }, { when: 'else', parameter: 'question' }]],
    ['ask:Yes -> b', [{ when: 'result.ok' }]],
    [
      'ask:No -> b.x',
      [{ when: '!result.ok' }, { when: '!result.ok', parameter: 'x', ...question }],
    ],
    [
      'ask:Timed out -> b.x',
      [{ when: 'timeout' }, { when: 'timeout', parameter: 'x', ...question }],
    ],
  ])('%s draws %j', (text, edges) => {
    expect(
      drawn(canvas, text).edges.map(({ from: _from, to: _to, ...rest }) => rest),
    ).toStrictEqual(edges);
  });

  test('the same drags give the same DAG in every order, and stored edges stay as they are', () => {
    const ids = ['a', 'ask', 'b', 'c', 'n'];
    const outputs = { a: ['', ':id', ':else', ':error'], ask: [':Yes', ':No', ':Timed out'] };
    const ports = { ask: ['.question'], b: ['.x'], c: ['.x', '.y'] };
    const drags = ids.flatMap((from, at) =>
      ids
        .slice(at + 1)
        .flatMap((to) =>
          (outputs[from] ?? ['']).flatMap((output) =>
            [...(to === 'c' ? [] : ['']), '.after', ...(ports[to] ?? [])].map(
              (port) => `${from}${output} -> ${to}${port}`,
            ),
          ),
        ),
    );
    const stored = [
      { from: 'b', to: 'c', parameter: 'x', required: true },
      { from: 'a', to: 'c', parameter: 'x', when: 'result.ok' },
      { from: 'a', to: 'b', required: false },
    ];
    const twoOrders = fc
      .array(fc.constantFrom(...drags), { minLength: 2, maxLength: 10 })
      .chain((some) =>
        fc.tuple(fc.constant(some), fc.shuffledSubarray(some, { minLength: some.length })),
      );
    fc.assert(
      fc.property(twoOrders, fc.shuffledSubarray(stored), (orders, edges) => {
        const [first, second] = orders.map((order) => drawn({ ...canvas, edges }, ...order));
        expect(toDagBody(second!)).toStrictEqual(toDagBody(first!));
        const { old = [], fresh = [] } = Object.groupBy(first!.edges, (edge) =>
          edges.includes(edge) ? 'old' : 'fresh',
        );
        expect(old).toStrictEqual(edges);
        expect(fresh.filter((edge) => 'required' in edge)).toEqual([]);
      }),
      { numRuns: cases(300) },
    );
  });
});

describe('marks', () => {
  const nodes = {
    a: 'one',
    b: 'one',
    c: 'one',
    p: 'pay',
    o: 'two',
    ask: 'approval',
    ask2: 'approval',
  };
  const canvasFor = (drags: readonly string[]) => {
    const used = Object.entries(nodes).filter(([id]) =>
      new RegExp(`\\b${id}\\b`, 'u').test(drags.join()),
    );
    return drawn(
      canvasWith(Object.fromEntries(used), 'a result.n > 5', 'a else', 'b error'),
      ...drags,
    );
  };

  test.each<[string[], string, string]>([
    [
      ['a:n > 5 -> b.x', 'b -> c.x', 'a:else -> c.x'],
      'c does not run after b.',
      'Runs when n ≤ 5, or after b',
    ],
    [['b -> c.x', 'b:error -> c.x'], 'c does not run after b.', 'Runs when b fails, or after b'],
    [
      ['a:n > 5 -> ask', 'ask:Yes -> c.x'],
      'c does not run when n ≤ 5.',
      'Runs when n ≤ 5, or ask says Yes',
    ],
    [
      ['a:n > 5 -> b.x', 'b -> p.order', 'a -> p.held'],
      'p does not run when n ≤ 5.',
      'Always runs',
    ],
    [
      ['ask:Yes -> c', 'ask2:Yes -> c'],
      'c also runs when ask says No.',
      'Runs when ask says Yes and ask2 says Yes',
    ],
    [['ask:Yes -> c', 'ask:No -> c'], 'c also runs when ask says No.', 'Runs when ask says Yes'],
    [['a -> c.x', 'b -> c.x'], 'c gets two values for `x`.', 'Always runs'],
    [
      ['a:n > 5 -> c', 'b -> c.after'],
      'c runs not only when n > 5.',
      'Runs after b and when n > 5',
    ],
    [['a:n > 5 -> b.x', 'b -> o.y', 'a -> o.x'], 'o runs not only after b.', 'Runs after b'],
    [['a -> ask.after', 'ask:Yes -> c.x'], 'ask has nothing to pass on after a.', 'Runs after a'],
  ])('%j is marked: %s', (drags, headline, sentence) => {
    const document = canvasFor(drags);
    const [mark] = marksOf(document);
    expect(mark && headlineOf(mark)).toBe(headline);
    const after = withFixes(document, 1);
    expect(sentenceOf(after, mark!.node)?.text).toBe(sentence);
    expect(marksOf(after).filter(({ kind }) => kind === mark!.kind)).toEqual([]);
  });

  test.each([
    [['a:n > 5 -> b.x', 'b -> c.x']],
    [['a:n > 5 -> c', 'a -> c.x']],
    [['a -> b.x', 'b:error -> p.order', 'a -> p.held', 'b -> c.x']],
    [['a -> ask', 'ask:Yes -> b.x', 'ask:No -> c', 'a -> c.x']],
    [['a -> ask', 'ask:Yes -> ask2', 'ask2:Yes -> c.x', 'a -> c.x']],
    [['a -> c.after', 'b -> c.after']],
  ])('%j is not marked', (drags) => {
    expect(headlinesOf(canvasFor(drags))).toEqual([]);
  });

  test('a node between two branches can never run, until a port has a default', () => {
    const document = canvasFor(['a:n > 5 -> b.x', 'a:else -> c.x', 'b -> p.order', 'c -> p.held']);
    const [mark] = marksOf(document);
    expect([headlineOf(mark!), sentenceOf(document, 'p')?.text]).toEqual([
      'p can never run.',
      'Never runs',
    ]);
    expect(quickFixesOf(document, CALLEES, mark!).map(({ fix }) => fix.label)).toEqual([
      'Give held a default…',
      'Give order a default…',
    ]);
  });

  test('a field that would hide the result of a branch can be kept for the other branch', () => {
    const document = withFixes(canvasFor(['a:n > 5 -> b', 'a:n -> b', 'b -> c', 'a:n -> c']));
    const received = (n: number) =>
      runOf(document, (node) => returned(node === 'a' ? { n } : 'less'))?.get('c');
    expect([headlinesOf(document), received(9), received(1)]).toEqual([
      [],
      { x: 'less' },
      { x: 1 },
    ]);
  });

  test('or becomes and, and back', () => {
    const either = canvasFor(['ask:Yes -> c', 'ask2:Yes -> c']);
    const both = pressed(either, 'c', 'or');
    expect(both.edges.map(({ required }) => required)).toEqual([true, true]);
    expect([sentenceOf(both, 'c')?.text, headlinesOf(both)]).toEqual([
      'Runs when ask says Yes and ask2 says Yes',
      [],
    ]);
    expect(pressed(both, 'c', 'and').edges.map(({ required }) => required)).toEqual([false, false]);
  });

  test('a DAG with too many branches says so, and its sentences stay true', () => {
    const ids = Array.from({ length: 700 }, (_, at) => at);
    const document = fromDagBody({
      nodes: ids.flatMap((at) => [`n${at}`, `a${at}`]).map((id) => ({ id, function: 'none' })),
      edges: ids.slice(1).flatMap((at) => [
        { from: `n${at - 1}`, to: `a${at}`, when: 'result.ok' },
        { from: `a${at}`, to: `n${at}` },
        { from: `n${at - 1}`, to: `n${at}`, when: 'else' },
      ]),
    });
    expect(headlinesOf(document)).toEqual(['Not every path is checked.']);
    expect(sentenceOf(document, 'n699')?.text).toBe('Runs after a699, or when n698.ok is false');
  });
});

describe('sentences', () => {
  const textOf = (source: object, ...whens: string[]) =>
    sentenceOf(
      fromDagBody({
        nodes: [
          { id: 'a', ...source } as never,
          ...whens.map((_, at) => ({ id: `b${at}`, function: 'none' })),
        ],
        edges: whens.map((when, at) => ({ from: 'a', to: `b${at}`, when })),
      }),
      'b0',
    )?.text;
  const [call, oldWait] = [{ function: 'none' }, { wait: {} }];

  test.each<[object, string[], string]>([
    [call, ['result > 1'], 'a > 1'],
    [call, ['!result.ok'], 'ok is false'],
    [call, ['else', "result.kind == 'x' && result.n < 2"], '(kind ≠ “x” or n ≥ 2)'],
    [call, ['else', 'result.a', 'result.b'], 'no condition of a holds'],
    [call, ["error.name == 'Busy'"], 'a fails with name = “Busy”'],
    [oldWait, ['else', 'result.ok'], 'a says No'],
    [oldWait, ['else', 'result.ok', 'timeout'], 'a says No'],
    [oldWait, ['result.approved'], 'a.approved is true'],
    [{ wait: { answer: 'yes-no' } }, ['!(result.ok)'], 'a says No'],
    [{ wait: { answer: ['now', 'later'] } }, ["result.choice == 'later'"], 'a says later'],
  ])('behind %j, the first of %j reads %s', (source, whens, words) => {
    expect(textOf(source, ...whens)).toBe(`Runs when ${words}`);
  });

  const ids = ['a', 'w', 'b', 'c', 'd'];
  const WHENS = ['result.n > 1', 'result.n <= 1', 'result.n == 2', 'else', 'error'];
  const ANSWERS = ['result.ok', '!result.ok', 'else', 'timeout'];
  /** A function gives its `n` or fails. The wait says Yes or No, or times out. */
  type Ending = number | 'fails' | 'says Yes' | 'says No' | 'times out';

  /** Reads the sentence as a person would. It knows only how each node has ended, and its conditions. */
  function holds(
    text: string,
    ended: ReadonlyMap<string, Ending>,
    edges: readonly DagEdge[],
  ): boolean {
    const compare = (node: string, sign: string, limit: string) => {
      const [n, to] = [ended.get(node), Number(limit)];
      return (
        typeof n === 'number' &&
        { '>': n > to, '≤': n <= to, '<=': n <= to, '=': n === to, '==': n === to, '≠': n !== to }[
          sign
        ]!
      );
    };
    const conditions = edges.filter(({ when }) => when?.startsWith('result.n'));
    function isSo(words: string): boolean {
      const [, node = conditions[0]?.from, sign, limit] =
        /^(?:(\w)\.)?n (\S) (\d)$/u.exec(words) ?? [];
      if (sign !== undefined) return compare(node!, sign, limit!);
      const [, decider] = /^no condition of (\w) holds$/u.exec(words) ?? [];
      if (decider === 'w') return false;
      if (decider !== undefined)
        return (
          typeof ended.get(decider) === 'number' &&
          !conditions.some(
            ({ from, when }) =>
              from === decider && compare(from, ...(when!.split(' ').slice(1) as [string, string])),
          )
        );
      const [, subject, verb] = /^(\w)(?: (fails|says Yes|says No|times out))?$/u.exec(words)!;
      const ending = ended.get(subject!);
      return verb === undefined ? /^\d|^says/u.test(String(ending)) : ending === verb;
    }
    if (/^(?:Runs first|Always runs|Never runs)$/u.test(text)) return text !== 'Never runs';
    return text
      .replaceAll(/Runs |when |after |either /gu, '')
      .split(/,? and /u)
      .every((clause) => clause.split(', or ').some(isSo));
  }

  test('each node runs exactly when its sentence says so', () => {
    const edge = fc
      .record({
        ends: fc.subarray(ids, { minLength: 2, maxLength: 2 }),
        parameter: fc.constantFrom(undefined, undefined, 'x', 'y'),
        when: fc.constantFrom(undefined, undefined, ...WHENS),
        answer: fc.constantFrom(undefined, ...ANSWERS),
        required: fc.constantFrom(undefined, undefined, undefined, true, false),
      })
      .map(({ ends: [from = '', to = ''], parameter, when, answer, required }): DagEdge => ({
        ...{ from, to, required, when: from === 'w' ? answer : when },
        parameter: to === 'w' ? parameter && 'question' : parameter,
      }));
    const endings = fc.tuple(
      ...ids.map((id) =>
        id === 'w'
          ? fc.constantFrom<Ending>('says Yes', 'says No', 'times out')
          : fc.constantFrom<Ending>(0, 1, 2, 3, 'fails'),
      ),
    );
    const { nodes } = canvasWith({ a: 'two', w: 'approval', b: 'two', c: 'two', d: 'two' });
    const seen = { runs: 0, skips: 0 };
    fc.assert(
      fc.property(
        fc.array(edge, { minLength: 3, maxLength: 9 }),
        fc.array(endings, { minLength: 30, maxLength: 30 }),
        (edges, runs) => {
          const document = fromDagBody({ nodes: [...nodes], edges });
          const { sentences } = pathsOf(document, CALLEES);
          for (const run of runs) {
            const ended = new Map<string, Ending>();
            const ran = runOf(document, (node): NodeOutcome => {
              const ending = run[ids.indexOf(node)]!;
              ended.set(node, ending);
              if (ending === 'fails') return FAILED;
              if (ending !== 'times out') return returned({ n: ending, ok: ending === 'says Yes' });
              const hasEdge = edges.some(({ when }) => when === 'timeout');
              return hasEdge ? { status: 'returned', value: '{}', isTimedOut: true } : FAILED;
            });
            for (const [node, { text }] of ran === undefined ? [] : sentences) {
              expect([node, text, holds(text, ended, edges)]).toEqual([node, text, ran!.has(node)]);
              if (text.includes(' and ') || text.includes(' or '))
                seen[ran!.has(node) ? 'runs' : 'skips'] += 1;
            }
          }
        },
      ),
      { numRuns: cases(200) },
    );
    expect(Math.min(seen.runs, seen.skips)).toBeGreaterThan(200);
  });
});
