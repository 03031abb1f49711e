// Tests when a node runs, and the related warnings when a DAG is saved.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isErrorEdge } from './condition.ts';
import type { DagEdge } from './dag.ts';
import { type DecidedEdge, decideNode } from './decide-node.ts';
import { edgeWarningsOf } from './edge-warnings.ts';
import { type NodeOutcome, takenEdges } from './taken-edges.ts';

const taken = (parameter?: string, value?: string): DecidedEdge => ({
  from: 'f',
  parameter,
  isTaken: true,
  value,
});
const untaken = (parameter?: string): DecidedEdge => ({ from: 'g', parameter, isTaken: false });
const says = (required: boolean, edge: DecidedEdge): DecidedEdge => ({ ...edge, required });
const LACKS_REQUIRED = { kind: 'skip', because: 'required-edge-not-taken', from: 'g' };
const LACKS_AFTER = { kind: 'skip', because: 'no-after-edge-taken' };
const runs = (values: Record<string, string | undefined>) => ({
  kind: 'run',
  values: new Map(Object.entries(values)),
});

test.each([
  ['a source', [], runs({})],
  ['all edges taken', [taken('a', '1'), taken('b', '2')], runs({ a: '1', b: '2' })],
  ['no edge taken', [untaken('optional')], { kind: 'skip', because: 'no-edge-taken' }],
  ['a default fills in', [taken('a', '1'), untaken('optional')], runs({ a: '1' })],
  [
    'a needed parameter is missing',
    [taken('a', '1'), untaken('b')],
    { kind: 'skip', because: 'missing-parameter', parameter: 'b' },
  ],
  ['one of two edges into a parameter', [untaken('a'), taken('a', '2')], runs({ a: '2' })],
  ['the first taken edge counts', [taken('a'), taken('a', '2')], runs({ a: undefined })],
  ['one after edge is enough', [untaken(), taken()], runs({})],
  ['data does not replace an after edge', [taken('a', '1'), untaken()], LACKS_AFTER],
  ['all required edges taken', [says(true, taken()), says(true, taken())], runs({})],
  ['a required edge is not outvoted', [taken(), says(true, untaken())], LACKS_REQUIRED],
  ['nor replaced by a default', [taken(), says(true, untaken('optional'))], LACKS_REQUIRED],
  ['a required edge outvotes no other', [says(true, taken()), untaken()], LACKS_AFTER],
  ['a required edge and one alternative', [says(true, taken()), untaken(), taken()], runs({})],
  [
    'a required edge and neither alternative',
    [says(true, taken()), says(false, untaken()), says(false, untaken())],
    LACKS_AFTER,
  ],
  ['a required and an optional edge', [says(true, taken()), says(false, untaken())], runs({})],
  ['`false` alone changes nothing', [taken('a', '1'), says(false, untaken())], LACKS_AFTER],
])('when a node runs: %s', (_, incoming, decision) => {
  expect(decideNode(incoming, (parameter) => parameter !== 'optional')).toEqual(decision);
});

const SIGNATURE = {
  parameters: [
    { name: 'needed', required: true },
    { name: 'optional', required: false },
  ],
};

function warningsOf(edges: readonly DagEdge[]) {
  const ids = new Set(edges.flatMap(({ from, to }) => [from, to]));
  const nodes = [...ids].map((id) => ({ id, function: 'f' }));
  return edgeWarningsOf({ nodes, edges }, () => SIGNATURE);
}

/** Parses an edge such as `a b.needed result.ok`. A leading `!` sets `required` to true, and `?` to false. */
function edgeOf(text: string): DagEdge {
  const [, mark, from = '', to = '', parameter, when] =
    /^([!?])?(\w+) (\w+)(?:\.(\w+))?(?: (.+))?$/u.exec(text) ?? [];
  return { from, to, parameter, when, required: mark === undefined ? undefined : mark === '!' };
}

const REVIEW = ['take review.needed result.total > 500', 'take pay else', 'review pay result.ok'];
const RELEASE = 'reserve release error';

test.each([
  [
    ['legal pay result.ok', 'finance pay result.ok'],
    'legal → pay (result.ok) is not taken, since finance',
  ],
  [['!legal pay result.ok', 'finance pay result.ok'], undefined],
  [['?legal pay result.ok', 'finance pay result.ok'], undefined],
  [['reserve pay', 'pack pay'], undefined],
  [['reserve pay', 'pack pay', RELEASE], 'reserve → pay is not taken, since pack → pay is enough'],
  [['reserve log', 'log pay', 'pack pay', RELEASE], 'log → pay is not taken'],
  [REVIEW, undefined],
  [[...REVIEW, 'reserve pay', RELEASE], 'reserve → pay is not taken'],
  [[...REVIEW, '!reserve pay', RELEASE], undefined],
  [[...REVIEW, 'reserve pay.needed', RELEASE], undefined],
  [
    ['take ask.optional result.total > 500', '!reserve ask'],
    'take → ask.optional (result.total > 500) is',
  ],
  [['a b result.ok', 'a b.needed result.ok', 'a b else', 'a b.needed'], undefined],
  [['a c result.n > 5', 'a c 5 >= result.n'], undefined],
  [['a c result.n >= 5', 'a c result.n <= 5'], 'is not taken'],
  [["a b result.k == 'x'", "a c result['k'] == 'y'", 'b d', 'c d'], undefined],
  [['a c result.x > result.y', 'a c result.y >= result.x', 'a c error'], undefined],
  [['a undo.needed error', 'b undo.needed error'], undefined],
  [['a undo error', 'b undo'], 'a → undo (error) is not taken'],
  [['!a c result.ok', '!a c else'], 'c can never run'],
])('the warning about %j is %j', (edges, words) => {
  expect(warningsOf(edges.map(edgeOf)).map(({ detail }) => detail)).toEqual(
    words === undefined ? [] : [expect.stringContaining(words)],
  );
});

test('a long flow is checked, and one with too many branches says so', () => {
  const diamonds = (count: number) =>
    Array.from({ length: count }, (_, at) =>
      [`n${at} a${at} result.ok`, `a${at} n${at + 1}`, `n${at} n${at + 1} else`].map(edgeOf),
    ).flat();
  expect(warningsOf(diamonds(300))).toEqual([]);
  expect(warningsOf(diamonds(999))).toMatchObject([
    { detail: expect.stringContaining('too many') },
  ]);
});

const WHEN = [
  'result > 1',
  'result <= 1',
  'result == 1',
  '!result',
  'else',
  'error',
  "error.name == 'A'",
];
/** One outcome for each combination of those conditions that can hold together. */
const OUTCOMES: readonly NodeOutcome[] = [
  ...['0', '0.5', '1', '2', 'null', 'true'].map(
    (value) => ({ status: 'returned', value }) as const,
  ),
  ...['A', 'B'].map((name): NodeOutcome => ({
    status: 'failed',
    failure: { type: 'function-failed', detail: '', error: { name, message: '', stack: '' } },
  })),
];

/** The taken edges of every possible run, computed with the rules that executors use. */
function waysOf(ids: readonly string[], edges: readonly DagEdge[]): (readonly DagEdge[])[] {
  let ways: (readonly DagEdge[])[] = [[]];
  for (const id of ids) {
    const outgoing = edges.filter(({ from }) => from === id);
    const choices = OUTCOMES.flatMap((outcome) => {
      // The check also assumes results that cannot be compared, for which a comparison is false.
      const guarded = outgoing.map((edge) => ({
        ...edge,
        when: edge.when?.replace(/^result [<>=]/u, 'result !== null && result !== true && $&'),
      }));
      const found = takenEdges(guarded, outcome);
      const chosen = outgoing.filter((_, at) => found.ok && found.value.has(guarded[at]));
      return outcome.status === 'failed' && chosen.length === 0 ? [] : [chosen];
    });
    const distinct = [
      ...new Map(choices.map((choice) => [JSON.stringify(choice), choice])).values(),
    ];
    ways = ways.flatMap((way) =>
      runsIn(way, id, edges) ? distinct.map((chosen) => [...way, ...chosen]) : [way],
    );
  }
  return ways;
}

const runsIn = (way: readonly DagEdge[], id: string, edges: readonly DagEdge[]): boolean =>
  decideNode(
    edges.filter(({ to }) => to === id).map((edge) => ({ ...edge, isTaken: way.includes(edge) })),
    (parameter) => parameter === 'needed',
  ).kind === 'run';

test('saving refuses a node exactly if some run lets it run although one of its edges is not taken', () => {
  const ids = ['a', 'b', 'c', 'd'];
  const drawnEdge = fc
    .record({
      ends: fc.subarray(ids, { minLength: 2, maxLength: 2 }),
      parameter: fc.constantFrom(undefined, undefined, 'needed', 'optional'),
      when: fc.constantFrom(undefined, undefined, ...WHEN),
      required: fc.constantFrom(undefined, undefined, undefined, true, false),
    })
    .map(({ ends: [from = '', to = ''], ...rest }): DagEdge => ({ from, to, ...rest }));
  let warned = 0;
  fc.assert(
    fc.property(fc.array(drawnEdge, { minLength: 3, maxLength: 8 }), (edges) => {
      const ways = waysOf(ids, edges);
      const isAlternative = (a: DagEdge, b: DagEdge): boolean =>
        (isErrorEdge(a) && isErrorEdge(b)) ||
        !ways.some((way) => way.includes(a) && way.includes(b));
      const isOutvoted = (edge: DagEdge, way: readonly DagEdge[]): boolean => {
        const others = way.filter(
          ({ to, parameter, required }) =>
            to === edge.to &&
            (edge.parameter === 'optional' ||
              (parameter === edge.parameter && (parameter !== undefined || required !== true))),
        );
        return (
          !way.includes(edge) &&
          runsIn(way, edge.to, edges) &&
          others.some(({ required }) => required !== false) &&
          !others.some((other) => isAlternative(edge, other))
        );
      };
      const hasTwin = ({ from, to, parameter, when }: DagEdge): boolean =>
        parameter !== undefined &&
        when !== undefined &&
        edges.some(
          (edge) => !edge.parameter && edge.from === from && edge.to === to && edge.when === when,
        );
      const due = edges.filter(
        (edge) =>
          edge.required === undefined &&
          !hasTwin(edge) &&
          ways.some((way) => isOutvoted(edge, way)),
      );
      const { outvoted = [], never = [] } = Object.groupBy(warningsOf(edges), ({ detail }) =>
        detail.includes('can never run') ? 'never' : 'outvoted',
      );
      warned += outvoted.length;
      expect(new Set(outvoted.map(({ node }) => node))).toEqual(new Set(due.map(({ to }) => to)));
      expect(never.filter(({ node }) => ways.some((way) => runsIn(way, node, edges)))).toEqual([]);
    }),
    { numRuns: 300 },
  );
  expect(warned).toBeGreaterThan(10);
});
