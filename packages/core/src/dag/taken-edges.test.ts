import { expect, test, vi } from 'vitest';
import { type Failure, succeed } from '../base/failure.ts';
import type { DagEdge } from './dag.ts';
import { isRetried, retryPauseMs } from './retry.ts';
import { type NodeOutcome, takenEdges as decideEdges } from './taken-edges.ts';
import { waitAnswersOf } from './wait-answers.ts';
import { waitChoicesOf } from './wait-choices.ts';

const takenEdges = (edges: readonly DagEdge[], outcome: NodeOutcome) => {
  const taken = decideEdges(edges, outcome);
  if (!taken.ok) throw new Error(taken.failure.detail);
  return taken.value;
};

const edge = (to: string, fields: Partial<DagEdge>): DagEdge => ({
  from: 'f',
  to,
  parameter: 'x',
  ...fields,
});
const EDGES = [
  edge('always', { value: 'result.n' }),
  edge('large', { when: 'result.n != null && result.n > 1' }),
  edge('other', { when: 'else', parameter: undefined }),
  edge('busy', { when: "error.name == 'Busy'", value: 'error.node' }),
  edge('any', { when: 'error' }),
];
const TIMEOUT: Failure = { type: 'timeout', detail: 'Late.', node: 'f' };
const BUSY: Failure = { ...TIMEOUT, error: { name: 'Busy', message: 'Later.', stack: '' } };

test.each<[NodeOutcome, Record<string, string | undefined>]>([
  [
    { status: 'returned', value: '{"n":2}' },
    { always: '2', large: '{"n":2}' },
  ],
  [
    { status: 'returned', value: undefined },
    { always: undefined, other: undefined },
  ],
  [
    { status: 'failed', failure: TIMEOUT },
    { any: '{"name":"timeout","message":"Late.","type":"timeout","node":"f"}' },
  ],
  [
    { status: 'failed', failure: BUSY },
    { busy: '"f"', any: '{"name":"Busy","message":"Later.","type":"timeout","node":"f"}' },
  ],
  [{ status: 'failed', failure: { type: 'invalid-condition', detail: '' } }, {}],
  [{ status: 'skipped' }, {}],
])('the edges that %j takes', (outcome, taken) => {
  const found = Array.from(takenEdges(EDGES, outcome), ([{ to }, value]) => [to, value]);
  expect(found).toEqual(Object.entries(taken));
});

test('a result is not parsed unless an edge asks about it', () => {
  const edges = [edge('g', {}), edge('any', { when: 'error' })];
  expect([...takenEdges(edges, { status: 'returned', value: '{' }).values()]).toEqual(['{']);
});

test('a retry needs its condition, and its pause doubles up to a minute, within a fifth', () => {
  const retry = { maxRetries: 2, when: "error.name == 'Busy'" };
  expect([1, 2, 3].map((number) => isRetried(retry, number, BUSY))).toEqual(
    [true, true, false].map(succeed),
  );
  expect(isRetried(retry, 1, TIMEOUT)).toEqual(succeed(false));
  expect([1, 2, 100].map((number) => retryPauseMs(retry, number, 0.5))).toEqual([200, 400, 60_000]);
  expect([0, 1].map((draw) => retryPauseMs(retry, 1, draw))).toEqual([160, 240]);
});

test('edges that carry the same part of a result share one text, so that many take no more memory', () => {
  const edges = ['result.list', '(result.list)', "result['list']"].map((value) =>
    edge('to', { value }),
  );
  using stringify = vi.spyOn(JSON, 'stringify');
  const taken = takenEdges(edges, { status: 'returned', value: '{"list":[1]}' });
  expect(stringify).toHaveBeenCalledOnce();
  expect([...taken.values()]).toEqual(['[1]', '[1]', '[1]']);
});

test.each([
  [[{ when: 'result.ok' }, { when: 'else', parameter: 'why' }], ['ok boolean'], true],
  [
    [{ when: 'result && result.ok' }, { parameter: 'a', value: 'result.note' }],
    ['ok boolean', 'note any'],
    true,
  ],
  [[{ when: 'result.ok == true' }, { when: 'result.ok == false' }], ['ok boolean'], true],
  [
    [{ when: 'result.ok' }, { when: 'result == null' }, { when: 'error.code' }],
    ['ok boolean'],
    true,
  ],
  [[{ when: 'result' }], [' boolean'], true],
  [[{ when: 'result', parameter: 'code' }], [' boolean'], true],
  [[{ when: 'result.a && !result.b' }], ['a boolean', 'b boolean'], undefined],
  [
    [{ when: "result.size && result.size == 'L'" }, { when: '5 < result.n' }],
    ['size text L', 'n number'],
    undefined,
  ],
  [[{ when: 'result.seats.length > 0' }], ['seats any'], undefined],
  [[{}], [], undefined],
])(
  'the edges %j of a wait ask for %j, also behind its sub-DAG',
  (readers, expected, isYesNo = false) => {
    const edges = readers.map((reader) => ({ from: 'in', to: 'next', ...reader }));
    const [wait, next] = [
      { id: 'in', wait: {} },
      { id: 'next', function: 'f' },
    ];
    const around = { name: 'around', nodes: [{ id: 'in', dag: 'inner' }, next], edges };
    const { answers } = waitAnswersOf([{ ...around, nodes: [wait, next] }], 'in');
    const shown = answers.asked.map(({ path, kind, choices }) =>
      [path.join('.'), kind, ...choices].join(' '),
    );
    expect([shown, answers.yesNo !== undefined]).toEqual([expected, isYesNo]);
    const inner = { name: 'inner', nodes: [wait], edges: [] };
    expect(waitAnswersOf([around, inner], 'in/in').answers).toEqual(answers);
  },
);

test('each string that a wait is compared with is an answer, with the nodes that follow it', () => {
  const nodes = ['take', 'ship', 'post', 'mail', 'undo'].map((id) => ({ id, function: id }));
  const dag = {
    name: 'd',
    nodes: [...nodes, { id: 'ask', wait: {} }],
    edges: [
      { from: 'take', to: 'ship', when: 'result.isSmall' },
      { from: 'ask', to: 'ship', when: 'result.way == "ship"' },
      { from: 'ask', to: 'post', when: 'result.way == "post"' },
      { from: 'ship', to: 'mail', when: 'result.isLate' },
      { from: 'ship', to: 'undo', when: 'error' },
    ],
  };
  const afterTake = (value: string) =>
    waitChoicesOf([dag], 'ask', (path) =>
      path === 'take' ? { status: 'returned', value } : undefined,
    );
  const { answers, labelOf } = afterTake('{"isSmall":false}');
  expect(answers).toEqual([
    { label: 'ship', value: { way: 'ship' }, runs: ['ship'], mayRun: ['mail'], skips: ['post'] },
    { label: 'post', value: { way: 'post' }, runs: ['post'], mayRun: [], skips: ['ship', 'mail'] },
  ]);
  expect([labelOf({ way: 'post' }), labelOf(null)]).toEqual(['post', undefined]);
  expect(afterTake('{"isSmall":true}').onTimeout.runs).toEqual(['ship']);
});

test.each([
  ['missing-in-request', false],
  ['unfit-in-request', false],
  [undefined, true],
])('a block’s bad field with the cause %s is caught and retried: %s', (code, isCaught) => {
  const thrown = { name: 'Error', message: 'id', stack: '' };
  const error = { ...thrown, code: 'bad-field', cause: { ...thrown, code } };
  const failure: Failure = { type: 'function-failed', detail: '', error };
  expect(takenEdges(EDGES, { status: 'failed', failure }).size > 0).toBe(isCaught);
  expect(isRetried({ maxRetries: 1 }, 1, failure)).toEqual(succeed(isCaught));
});
