import type { DagBody } from '@stormglass/contract';
import { describe, expect, test } from 'vitest';
import { pasteOf } from '../canvas/clipboard.ts';
import { calleesOf } from '../../base/document/callees.ts';
import { applyGesture, type Command } from '../../base/document/command.ts';
import {
  type DagDocument,
  EMPTY_DOCUMENT,
  fromDagBody,
  sameDocument,
  toDagBody,
} from '../../base/document/document.ts';
import { parseStored, printStored } from '../../base/document/stored-document.ts';
import { currentDocument, perform, startHistory } from '../../base/document/undo-history.ts';
import { argumentFieldsOf } from '../../base/run/form/invocation-form.ts';
import { loopOf, loopRefusal, repeatCommands } from './loop-plan.ts';
import { portErrorsOf, portFormOf, withPortForm } from './port-form.ts';
import { waitMsOf, waitTimeError } from './wait-time.ts';
import { namedFieldsOf } from '../fields/fields.ts';
import type { PastOutcome } from '../fields/use-past-outcomes.ts';
import { comparisonsFor, completed, membersFor, verdictOf } from './would-have.ts';
import { typedExpression } from './expression-problem.ts';

const functions = new Map([
  ['f', { parameters: ['x'], optional: [] }],
  ['g', { parameters: ['x', 'y', 'z'], optional: ['z'] }],
]);
const inner = { nodes: [{ id: 'g', function: 'g' }], edges: [] };
const callees = calleesOf(functions, new Map([['inner', inner]]));

const flow = {
  nodes: [
    { id: 'a', function: 'f', each: 'x', concurrency: 4, continueOnError: true },
    { id: 'b', function: 'f', timeoutMs: 50, retry: { maxRetries: 3, delayMs: 1, when: 'error' } },
    {
      id: 'c',
      dag: 'inner',
      arguments: { y: 'EUR' },
      repeat: { while: 'result', max: 2, into: 'x' },
    },
  ],
  edges: [
    { from: 'a', to: 'c', parameter: 'x', value: 'result.items' },
    { from: 'b', to: 'c', parameter: 'x' },
    { from: 'a', to: 'b', when: 'else' },
  ],
  layout: { a: { x: 0, y: 0 }, b: { x: 288, y: 0 }, c: { x: 576, y: 0 } },
} satisfies DagBody;

const apply = (document: DagDocument, commands: readonly Command[]) =>
  applyGesture(document, { label: '', commands });

test('every field, and the order of a join, survives a paste and a reload', () => {
  const { commands } = pasteOf(EMPTY_DOCUMENT, fromDagBody(flow), callees);
  const history = perform(startHistory(EMPTY_DOCUMENT), { label: 'Paste', commands });
  const stored = parseStored(printStored({ history, saved: undefined }));
  expect(toDagBody(currentDocument(stored!.history))).toStrictEqual(flow);
});

test('a changed option is an unsaved change, and survives a reload', () => {
  const options = { retry: { maxRetries: 1 } };
  const commands: Command[] = [
    { type: 'set-options', id: 'c', options },
    { type: 'set-output', node: 'c', after: { when: 'error' } },
  ];
  const history = perform(startHistory(fromDagBody(flow)), { label: 'Change', commands });
  const after = currentDocument(parseStored(printStored({ history, saved: undefined }))!.history);
  expect(after.nodes[2]).toStrictEqual({ id: 'c', dag: 'inner', ...options });
  expect(sameDocument(after, fromDagBody(flow))).toBe(false);
});

test('the inputs are the open ports, of sub-DAGs too, and a fixed value makes one optional', () => {
  expect(
    argumentFieldsOf(flow, callees).map(({ node, parameter, isRequired, defaultText }) => [
      node,
      parameter,
      isRequired,
      defaultText,
    ]),
  ).toStrictEqual([
    ['a', 'x', true, undefined],
    ['b', 'x', true, undefined],
    ['c', 'y', false, 'EUR'],
    ['c', 'z', false, undefined],
  ]);
});

test('a port’s form sets its own value, and takes the options of each away with it', () => {
  const node = { id: 'a', function: 'g', arguments: { y: 1 }, each: 'x', concurrency: 4 };
  expect(
    withPortForm(node, 'z', { ...portFormOf(node, 'z'), fixed: '{"$ref":"k"}' }),
  ).toMatchObject({ arguments: { y: 1, z: { $ref: 'k' } }, each: 'x', concurrency: 4 });
  expect(withPortForm(node, 'x', { ...portFormOf(node, 'x'), isEach: false })).toMatchObject({
    each: undefined,
    concurrency: undefined,
  });
  expect(portErrorsOf(node, 'x', { ...portFormOf(node, 'x'), concurrency: '0' }).concurrency).toBe(
    'A whole number from 1 to 1000.',
  );
});

describe('repeating nodes', () => {
  const link = (from: string, to: string, parameter = 'x') => ({ from, to, parameter });
  const chain = (...more: DagDocument['edges']) =>
    fromDagBody({
      nodes: ['a', 'b', 'c', 'd'].map((id) => ({ id, function: id === 'd' ? 'g' : 'f' })),
      edges: [link('a', 'b'), link('b', 'c'), { ...link('c', 'd'), when: 'result.ok' }, ...more],
    });
  const back = link('c', 'b');

  test('the nodes of the loop become one, which keeps their outer edges', () => {
    expect(loopRefusal(chain(), callees, back)).toBeUndefined();
    expect(loopOf(chain(), back).edges).toStrictEqual([link('b', 'c')]);
    const after = apply(
      chain(),
      repeatCommands(chain(), back, 'result.more', { id: 'r', dag: 'round' }),
    );
    expect(after.nodes.slice(1)).toStrictEqual([
      { id: 'd', function: 'g' },
      { id: 'r', dag: 'round', repeat: { while: 'result.more', into: 'x' } },
    ]);
    expect(after.edges).toStrictEqual([link('a', 'r'), { ...link('r', 'd'), when: 'result.ok' }]);
  });

  test('a loop that would change what the DAG does is refused', () => {
    expect(loopRefusal(chain(link('b', 'd', 'y')), callees, back)).toContain('Disconnect b from d');
    expect(loopRefusal(chain(link('a', 'c')), callees, back)).toContain('c joins an edge from a');
    expect(loopRefusal(chain(), callees, { ...back, value: 'result.a' })).toContain('whole result');
    expect(loopRefusal(chain({ from: 'a', to: 'c' }), callees, back)).toContain(
      'Disconnect a from c',
    );
    const ordered = { ...chain(), edges: [link('a', 'b'), { from: 'b', to: 'c' }] };
    expect(loopRefusal(ordered, callees, back)).toContain('b and c would share one port x');
  });
});

describe('recent runs', () => {
  const subjects = [
    { result: { total: 870, 'a b': [1] } },
    { result: { total: 64 } },
    { error: { message: 'no' } },
    'did not run',
  ];
  const outcomes = subjects.map((subject): PastOutcome => ({
    invocation: '',
    startedAtMs: 0,
    subject,
  }));
  const known = subjects.filter((subject) => typeof subject !== 'string');
  const big = { when: 'result.total > 500' };

  test.each([
    [big.when, [true, false, false, undefined]],
    ['else', [false, true, false, undefined]],
    ['error', [false, false, true, undefined]],
  ])('tell whether %s would have been taken, and by which value', (when, taken) => {
    const verdicts = outcomes.map((outcome) => verdictOf({ when }, [big], outcome));
    expect(verdicts.map(({ isTaken }) => isTaken)).toStrictEqual(taken);
    expect(verdicts.map(({ text }) => text)).toStrictEqual(['870', '64', '"no"', 'did not run']);
  });

  test('complete the path that is being typed', () => {
    const text = '!result.';
    expect(membersFor(text, known).map((member) => completed(text, member))).toStrictEqual([
      '!result.total',
      '!result["a b"]',
    ]);
    expect(membersFor('result.total', known)).toStrictEqual([]);
    expect(comparisonsFor('result.total', known)).toContain('> ');
    expect(comparisonsFor('result.total > 1', known)).toStrictEqual([]);
  });

  test('are not needed for the fields that edges name, or that a wait declares', () => {
    const pathsOf = (node: DagDocument['nodes'][number]) =>
      membersFor('result.', [namedFieldsOf(node, flow.edges)]).map(({ path }) => path.slice(7));
    expect(pathsOf(flow.nodes[0]!)).toStrictEqual(['items']);
    expect(pathsOf({ id: 'w', wait: { answer: 'yes-no' } })).toStrictEqual([
      'ok',
      'note',
      'question',
    ]);
  });
});

test('a wait is added, changed and pasted, and its undo history is stored', () => {
  const wait = { timeoutMs: 0, prompt: 'Continue?' };
  const commands: Command[] = [
    { type: 'add-node', id: 'w', wait: {}, place: { x: 0, y: 0 } },
    { type: 'set-options', id: 'w', options: {}, wait },
    { type: 'set-options', id: 'w', options: { each: 'question' } },
  ];
  const history = perform(startHistory(EMPTY_DOCUMENT), { label: 'Wait', commands });
  const restored = parseStored(printStored({ history, saved: undefined }))!;
  const document = currentDocument(restored.history);
  expect(document.nodes).toEqual([{ id: 'w', wait, each: 'question' }]);
  const pasted = pasteOf(EMPTY_DOCUMENT, document, calleesOf(functions, undefined));
  expect(apply(EMPTY_DOCUMENT, pasted.commands).nodes).toEqual(document.nodes);
});

test('the length of a wait is read as people type it', () => {
  const typed = ['0', '250 ms', ' 1.5H ', '90 seconds', '3 d', '2 weeks'];
  expect(typed.map(waitMsOf)).toEqual([0, 250, 5_400_000, 90_000, 259_200_000, 1_209_600_000]);
  for (const text of ['30', '-1 s', '1 month', 'soon'])
    expect(waitTimeError(text)).toContain('unit');
  expect(waitTimeError('400 d')).toBe('At most a year.');
});

test.each([
  ['total > 500', 'result.total > 500'],
  ["buyer.name == 'a b' && total ≤ 1000", "result.buyer.name == 'a b' && result.total <= 1000"],
  ['result.total > 500', 'result.total > 500'],
  ['total = 5', 'total = 5'],
  ['status == paid', 'status == paid'],
])('the condition %s, as the canvas shows it, is kept as %s', (typed, kept) => {
  expect(typedExpression({}, 'when', typed)).toBe(kept);
});
