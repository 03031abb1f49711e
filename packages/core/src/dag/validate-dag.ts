/**
 * Validates a DAG before it is registered. The server and the studio share these checks.
 */
import type { DagName, NodeId } from '../base/ids.ts';
import { isErrorEdge, parseCondition } from './condition.ts';
import { type DagShape, sinksOf } from './dag-shape.ts';
import { calleeOf, type DagEdge, type DagNode, type DagProblem } from './dag.ts';
import { findCycles, loopText } from './find-cycles.ts';
import { FLOW_LIMITS } from './flow-limits.ts';
import { parameterOf } from './parameter-of.ts';
import {
  type DagOf,
  type FunctionOf,
  NO_DAGS,
  portsNamedBy,
  type SignatureOf,
  signaturesOf,
} from './signature.ts';
import type { DagSettings } from './settings.ts';
import { nestingCycle, nestingDepth } from './sub-dags.ts';
import { waitProblems } from './wait-problems.ts';

type Body = DagShape & Pick<DagSettings, 'respondWith'> & { readonly name?: DagName | undefined };
type Place = { readonly edge: number } | { readonly node: NodeId };
type Field = 'when' | 'value' | 'while';

/**
 * Returns every problem, in the order of nodes and edges, with edge cycles last. Never throws, whatever the
 * body contains. The check that a DAG does not contain itself needs the body's `name`.
 */
export function validateDag(
  body: Body,
  functionOf: FunctionOf,
  dagOf: DagOf = NO_DAGS,
): readonly DagProblem[] {
  const dags: DagOf = (name) => (name === body.name ? body : dagOf(name));
  const signatureOf = signaturesOf(functionOf, dags);
  return [
    ...nestingProblems(body, dags),
    ...nodeProblems(body, signatureOf),
    ...edgeProblems(body, signatureOf),
    ...waitProblems(body, dags),
    ...responderProblems(body),
    ...findCycles(body).map((cycle): DagProblem => ({ type: 'dag-cycle', cycle })),
  ];
}

function responderProblems(body: Body): readonly DagProblem[] {
  if (body.respondWith === undefined) return [];
  const sinks = new Set(sinksOf(body));
  return body.respondWith.flatMap((responder) =>
    sinks.has(responder) ? [] : { type: 'invalid-request', responder },
  );
}

const conditionsIn = ({ nodes, edges }: DagShape): readonly (string | undefined)[] => [
  ...nodes.flatMap(({ retry, repeat }) => [retry?.when, repeat?.while]),
  ...edges.flatMap(({ when, value }) => [when, value]),
];

/**
 * Finds conditions that are valid but probably mistakes. They do not prevent saving the DAG.
 * @param stored conditions that already appear in this DAG are skipped
 */
export function findConditionWarnings(
  { nodes, edges }: DagShape,
  stored?: DagShape,
): readonly DagProblem[] {
  const known = new Set(stored && conditionsIn(stored));
  const of = (place: Place, field: Field, text: string | undefined): readonly DagProblem[] => {
    const parsed = text === undefined || known.has(text) ? undefined : parseCondition(text);
    if (parsed?.ok !== true || !('expression' in parsed.condition)) return [];
    const { warning } = parsed.condition;
    return warning === undefined
      ? []
      : [{ type: 'invalid-condition', ...place, field, ...warning }];
  };
  return [
    ...nodes.flatMap(({ id: node, retry, repeat }) => [
      ...of({ node }, 'when', retry?.when),
      ...of({ node }, 'while', repeat?.while),
    ]),
    ...edges.flatMap(({ when, value }, edge) => [
      ...of({ edge }, 'when', when),
      ...of({ edge }, 'value', value),
    ]),
  ];
}

function nestingProblems(body: Body, dagOf: DagOf): readonly DagProblem[] {
  const cycle = body.name === undefined ? undefined : nestingCycle(body.name, body, dagOf);
  const through = cycle && body.nodes.find((node) => node.dag === (cycle[1] ?? body.name));
  if (cycle !== undefined && through !== undefined) {
    return [{ type: 'dag-cycle', cycle, node: through.id }];
  }
  const depth = nestingDepth(body, dagOf);
  return depth > FLOW_LIMITS.nestingMax ? [{ type: 'invalid-request', depth }] : [];
}

function nodeProblems(body: DagShape, signatureOf: SignatureOf): readonly DagProblem[] {
  const seen = new Set<NodeId>();
  const repeated = new Set<NodeId>();
  return body.nodes.flatMap((node): readonly DagProblem[] => {
    const isSecond = seen.has(node.id) && !repeated.has(node.id);
    if (isSecond) repeated.add(node.id);
    seen.add(node.id);
    const place = { node: node.id };
    return [
      ...(isSecond ? [{ type: 'duplicate-node' as const, ...place }] : []),
      ...calleeProblems(node, signatureOf),
      ...conditionProblems(place, 'when', node.retry?.when, 'error'),
      ...conditionProblems(place, 'while', node.repeat?.while, 'either'),
    ];
  });
}

function calleeProblems(node: DagNode, signatureOf: SignatureOf): readonly DagProblem[] {
  const signature = signatureOf(node);
  if (signature === undefined) {
    return node.dag === undefined
      ? [{ type: 'unknown-function', node: node.id, function: calleeOf(node) }]
      : [{ type: 'unknown-dag', node: node.id, dag: node.dag }];
  }
  return portsNamedBy(node)
    .filter(([, parameter]) => parameterOf(signature, parameter) === undefined)
    .map(([field, parameter]) => ({ type: 'unknown-parameter', node: node.id, parameter, field }));
}

/**
 * @param about which of `result` and `error` exists when the text is evaluated; `any` also allows `else` and
 * `timeout`
 */
function conditionProblems(
  place: Place,
  field: Field,
  text: string | undefined,
  about: 'result' | 'error' | 'either' | 'any',
): readonly DagProblem[] {
  if (text === undefined) return [];
  const refuse = (reason: string, at: number): readonly DagProblem[] => [
    { type: 'invalid-condition', ...place, field, reason, at },
  ];
  const parsed = parseCondition(text);
  if (!parsed.ok) return refuse(parsed.reason, parsed.at);
  const { condition } = parsed;
  if (about === 'any') return [];
  if (!('expression' in condition))
    return refuse(`\`${condition.about}\` can be used only in "when" of an edge`, 0);
  if (about === 'either' || condition.isConstant || condition.about === about) return [];
  const reason = `\`${condition.about}\` is not available here, only \`${about}\``;
  return refuse(reason, text.indexOf(condition.about));
}

function edgeConditionProblems(edge: DagEdge, index: number): readonly DagProblem[] {
  const ofWhen = conditionProblems({ edge: index }, 'when', edge.when, 'any');
  const carried = isErrorEdge(edge) ? 'error' : 'result';
  const about = ofWhen.length > 0 ? 'either' : carried;
  return [...ofWhen, ...conditionProblems({ edge: index }, 'value', edge.value, about)];
}

function edgeProblems(body: DagShape, signatureOf: SignatureOf): readonly DagProblem[] {
  const problems: DagProblem[] = [];
  const nodes = new Map(body.nodes.map((node) => [node.id, node]));
  // If the DAG has conditions, several branches may lead into the same parameter.
  const mayJoin = body.edges.some(({ when }) => when !== undefined);
  const bindings = new Map<string, number>();
  for (const [edge, fields] of body.edges.entries()) {
    const { from, to, parameter } = fields;
    const missing = [...new Set([from, to])].filter((node) => !nodes.has(node));
    problems.push(
      ...missing.map((node): DagProblem => ({ type: 'unknown-node', node, edge })),
      ...edgeConditionProblems(fields, edge),
    );
    const target = nodes.get(to);
    if (target === undefined || parameter === undefined) continue;
    const signature = signatureOf(target);
    if (signature !== undefined && parameterOf(signature, parameter) === undefined) {
      problems.push({ type: 'unknown-parameter', node: to, parameter, edge });
    }
    const binding = JSON.stringify([to, parameter]);
    const times = (bindings.get(binding) ?? 0) + 1;
    bindings.set(binding, times);
    if (times === 2 && !mayJoin)
      problems.push({ type: 'parameter-bound-twice', node: to, parameter });
  }
  return problems;
}

/** The problem in words, with its remedy. */
export function describeDagProblem(problem: DagProblem): string {
  if (problem.type === 'invalid-condition') {
    const place = 'edge' in problem ? `edge ${problem.edge}` : problem.node;
    return `"${problem.field}" of ${place} is invalid at position ${problem.at}. ${problem.reason}.`;
  }
  const [wrong, remedy] = sentenceParts(problem);
  return `${wrong}; ${remedy}.`;
}

/** Describes an invalid condition without mentioning the fields of the DAG's JSON. */
export function describeCondition({ edges }: DagShape, problem: DagProblem): string {
  if (problem.type !== 'invalid-condition') return describeDagProblem(problem);
  const edge = 'edge' in problem ? edges[problem.edge] : undefined;
  const place =
    'node' in problem
      ? `The condition for the ${problem.field === 'while' ? 'rounds' : 'tries'} of ${problem.node}`
      : `The output of ${edge?.from} to ${edge?.to}`;
  return `${place} is invalid. ${problem.reason}.`;
}

function sentenceParts(
  problem: Exclude<DagProblem, { type: 'invalid-condition' }>,
): readonly [wrong: string, remedy: string] {
  switch (problem.type) {
    case 'dag-cycle':
      return 'node' in problem
        ? [
            `Through node ${problem.node} the DAG would contain itself, ${loopText(problem.cycle)}`,
            'to run it several times, use "repeat"',
          ]
        : cycleParts(problem.cycle);
    case 'invalid-request':
      if ('responder' in problem) {
        return [
          `"respondWith" names ${problem.responder}, which is not a sink of the DAG`,
          'name only nodes that have no outgoing edges other than error edges',
        ];
      }
      return [
        `Sub-DAGs are nested ${problem.depth} levels deep`,
        `keep to ${FLOW_LIMITS.nestingMax}`,
      ];
    case 'unknown-dag':
      return [
        `Node ${problem.node} names the DAG ${problem.dag}, which is not registered`,
        'register it first or name another',
      ];
    case 'unknown-function':
      return [
        `Node ${problem.node} names the function ${problem.function}, which is not registered`,
        'register it first or name another',
      ];
    case 'unknown-node':
      return [
        `Edge ${problem.edge} names the node ${problem.node}, which is not in the DAG`,
        'add the node or remove the edge',
      ];
    case 'unknown-parameter':
      if ('field' in problem) {
        return [
          `"${problem.field}" names ${problem.parameter}, which is not a parameter of ${problem.node}`,
          'use one of its parameters',
        ];
      }
      return [
        `Edge ${problem.edge} leads to ${problem.node}, which has no parameter ${problem.parameter}`,
        'connect it to one of its parameters',
      ];
    case 'duplicate-node':
      return [`Two nodes have the id ${problem.node}`, 'give each node a unique id'];
    case 'parameter-bound-twice':
      return [
        `The parameter ${problem.parameter} of ${problem.node} has more than one edge`,
        'keep one of them',
      ];
  }
}

function cycleParts(cycle: readonly NodeId[]): readonly [string, string] {
  const [first] = cycle;
  if (cycle.length === 1) {
    return [`${first} waits for its own result`, `remove the edge from ${first} to itself`];
  }
  return [
    `The edges form a cycle, ${loopText(cycle)}`,
    'remove one of them, or carry the value over in a key',
  ];
}
