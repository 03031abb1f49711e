import {
  type Dag,
  type DagEdge,
  type DagNode,
  decideNode,
  type NodeOutcome,
  openPorts,
  parametersOfPorts,
  sinksOf,
  takenEdges,
} from '@stormglass/core';
import fc from 'fast-check';
import { assert, expect, test } from 'vitest';
import { calleesOf, signatureIn } from '../../base/document/callees.ts';
import { applyGesture } from '../../base/document/command.ts';
import { fromDagBody } from '../../base/document/document.ts';
import { groupCommands, groupOf, groupRefusal, textsAfter } from './group-plan.ts';

type Shape = Pick<Dag, 'nodes' | 'edges'>;

const IDS = ['a', 'b', 'c', 'd', 'e'];
const callees = calleesOf(
  new Map([
    ['needs', { parameters: ['x'], optional: [] }],
    ['takes', { parameters: ['x', 'y'], optional: ['x', 'y'] }],
  ]),
  undefined,
);
const signatureOf = (node: DagNode) => signatureIn(callees)(node.function ?? '');

const groupingOf = (dag: Shape, ids: readonly string[], texts = new Map<string, string>()) => ({
  document: fromDagBody({ nodes: [...dag.nodes], edges: [...dag.edges] }),
  ...{ ids: new Set(ids), callees, dags: undefined, texts },
});

/** Runs the DAG by core's rules. Returns each call with its values, or `failed` if a failure ends the run. */
function play(
  dag: Shape,
  ends: Record<string, string>,
  inner?: Shape,
): Record<string, string> | 'failed' {
  const calls: Record<string, string> = {};
  let hasFailed = false;
  function run(
    { nodes, edges }: Shape,
    given: ReadonlyMap<string, string | undefined>,
  ): NodeOutcome {
    const [taken, outcomes] = [
      new Map<DagEdge, string | undefined>(),
      new Map<string, NodeOutcome>(),
    ];
    while (outcomes.size < nodes.length) {
      const into = (id: string) => edges.filter(({ to }) => to === id);
      const node = nodes.find(
        ({ id }) => !outcomes.has(id) && into(id).every(({ from }) => outcomes.has(from)),
      );
      assert(node, 'there is no cycle');
      const ports = node.dag
        ? parametersOfPorts(openPorts(inner!, signatureOf))
        : signatureOf(node)!.parameters;
      const decision = decideNode(
        into(node.id).map((edge) => ({
          ...edge,
          isTaken: taken.has(edge),
          value: taken.get(edge),
        })),
        (port) => ports.some(({ name, required }) => name === port && required),
      );
      let outcome: NodeOutcome = { status: 'skipped' };
      if (decision.kind === 'run' && node.dag) outcome = run(inner!, decision.values);
      else if (decision.kind === 'run') {
        const isOpen = (port: string) => into(node.id).every(({ parameter }) => parameter !== port);
        calls[node.id] = ports
          .map(({ name }) => (isOpen(name) ? given : decision.values).get(name))
          .join();
        outcome =
          ends[node.id] === 'throws'
            ? { status: 'failed', failure: { type: 'function-failed', detail: node.id } }
            : {
                status: 'returned',
                value: JSON.stringify({ by: node.id, ok: ends[node.id] === 'ok' }),
              };
      }
      const next = takenEdges(
        edges.filter(({ from }) => from === node.id),
        outcome,
      );
      assert(next.ok);
      hasFailed ||= outcome.status === 'failed' && next.value.size === 0;
      for (const [edge, value] of next.value) taken.set(edge, value);
      outcomes.set(node.id, outcome);
    }
    const last = outcomes.get(sinksOf({ nodes, edges })[0]!);
    return { status: 'returned', value: last?.status === 'returned' ? last.value : undefined };
  }
  run(dag, new Map());
  return hasFailed ? 'failed' : calls;
}

const dags = fc
  .tuple(
    fc.array(fc.constantFrom('needs', 'takes'), { minLength: IDS.length, maxLength: IDS.length }),
    fc.uniqueArray(
      fc.record({
        ends: fc.subarray(IDS, { minLength: 2, maxLength: 2 }),
        parameter: fc.constantFrom(undefined, 'x', 'x', 'y'),
        when: fc.constantFrom(undefined, undefined, 'result.ok', 'else', 'error'),
        required: fc.constantFrom(undefined, undefined, true),
      }),
      {
        minLength: 2,
        maxLength: 6,
        selector: ({ ends, parameter, when }) => `${ends.join()} ${parameter} ${when}`,
      },
    ),
  )
  .map(([functions, drawn]): Shape => ({
    nodes: IDS.map((id, at) => ({ id, function: functions[at]! })),
    edges: drawn
      .map(({ ends: [from, to], ...rest }) => ({ from: from!, to: to!, ...rest }))
      .filter(({ to, parameter }) => parameter !== 'y' || functions[IDS.indexOf(to)] === 'takes'),
  }));

test('in a sub-DAG that is not refused, the same nodes run with the same values', () => {
  let joined = 0;
  const outcomes = fc.record(
    Object.fromEntries(IDS.map((id) => [id, fc.constantFrom('ok', 'ok', 'no', 'no', 'throws')])),
  );
  fc.assert(
    fc.property(
      dags,
      fc.subarray(IDS, { minLength: 2, maxLength: 3 }),
      fc.array(outcomes, { minLength: 8 }),
      (dag, ids, runs) => {
        const grouping = groupingOf(dag, ids);
        if (groupRefusal(grouping) !== undefined) return;
        const commands = groupCommands(grouping, { id: 'part', dag: 'part' });
        const outer = applyGesture(grouping.document, { label: '', commands });
        if (outer.edges.some(({ from, to }) => from === 'part' || to === 'part')) joined += 1;
        for (const ends of runs)
          expect(play(outer, ends, groupOf(grouping))).toEqual(play(dag, ends));
      },
    ),
    { numRuns: 1_500 },
  );
  expect(joined).toBeGreaterThan(50);
});

const takes = (id: string) => ({ id, function: 'takes' });

test('branches that meet again become one node, and a refusal says what to select', () => {
  const dag = {
    nodes: [...['a', 'b', 'c', 'd'].map(takes), { id: 'ask', wait: {} }],
    edges: [
      { from: 'a', to: 'b', when: 'result.ok' },
      { from: 'a', to: 'c', when: 'else' },
      { from: 'b', to: 'c' },
      { from: 'c', to: 'ask' },
      { from: 'ask', to: 'd' },
    ],
  };
  const refusalOf = (...ids: string[]) => groupRefusal(groupingOf(dag, ids));
  expect(refusalOf('a', 'b', 'c')).toBeUndefined();
  expect(refusalOf('c', 'ask', 'd')).toBeUndefined();
  expect(refusalOf('a', 'b')).toContain('Select c too');
  expect(refusalOf('b', 'c')).toContain('change when b runs');
  const beside = {
    nodes: [takes('a'), takes('b'), { id: 'ask', wait: {} }],
    edges: [{ from: 'ask', to: 'b' }],
  };
  expect(groupRefusal(groupingOf(beside, ['a', 'b']))).toContain('a does not wait for ask');
});

test('typed inputs move to the new node, unless two would have to share a port', () => {
  const dag = { nodes: [takes('a'), takes('b')], edges: [{ from: 'a', to: 'b', parameter: 'x' }] };
  const grouping = groupingOf(dag, ['a', 'b'], new Map([['a-x', '1']]));
  expect(groupRefusal(grouping)).toBeUndefined();
  expect(textsAfter(grouping, 'part').get('part-x')).toBe('1');
  expect(groupRefusal(groupingOf(dag, ['a', 'b'], new Map([['a-y', '1']])))).toContain(
    'share one port y',
  );
});
