/**
 * Finds nodes that can run even though one of their incoming edges was not taken, and nodes whose required
 * edges prevent them from ever running (docs/reference/flows.md#warnings).
 */
import type { NodeId } from '../base/ids.ts';
import { isErrorEdge } from './condition.ts';
import type { DagShape } from './dag-shape.ts';
import type { DagEdge } from './dag.ts';
import { NEVER } from './formulas.ts';
import { PossibleRuns } from './possible-runs.ts';
import type { SignatureOf } from './signature.ts';

export interface NodeWarning {
  readonly node: NodeId;
  /** The message, which may mention fields of the DAG's JSON. */
  readonly detail: string;
  /** The same message without JSON field names, if `detail` has any. */
  readonly plain?: string;
}

const NAMED_MAX = 5;
const CONDITION_SHOWN_MAX = 60;

export function edgeText({ from, to, parameter, when }: DagEdge): string {
  const ends = `${from} → ${to}${parameter === undefined ? '' : `.${parameter}`}`;
  const condition = when?.trim().replaceAll(/\s+/gu, ' ');
  return condition === undefined || condition.length > CONDITION_SHOWN_MAX
    ? ends
    : `${ends} (${condition})`;
}

export function listText(names: readonly string[]): string {
  const more = names.length - NAMED_MAX;
  const shown = more > 0 ? [...names.slice(0, NAMED_MAX), `${more} more`] : names;
  return shown.length === 1 ? shown.join() : `${shown.slice(0, -1).join(', ')} and ${shown.at(-1)}`;
}

interface Outvoted {
  readonly edge: DagEdge;
  readonly by: DagEdge;
  readonly hasAlternative: boolean;
}

/**
 * Whether an ordering edge has the same ends and condition as this edge, and so already decides when the node
 * runs.
 */
const hasTwin = (possible: PossibleRuns, { from, to, parameter, when }: DagEdge): boolean =>
  parameter !== undefined &&
  when !== undefined &&
  possible
    .edgesInto(to)
    .some((other) => other.parameter === undefined && other.from === from && other.when === when);

/**
 * Finds a run in which another edge lets the node run, although neither this edge nor an alternative to it is
 * taken.
 */
export function outvotedOf(possible: PossibleRuns, edge: DagEdge): Outvoted | undefined {
  const { formulas, taken } = possible;
  const { to, parameter } = edge;
  const without = formulas.and(possible.runs(to), formulas.not(taken(edge)));
  if (edge.required !== undefined || without === NEVER) return undefined;
  formulas.spend(possible.edgesInto(to).length);
  if (hasTwin(possible, edge)) return undefined;
  const isOptional = parameter !== undefined && !possible.isNeeded(to, parameter);
  const standsIn = (other: DagEdge): boolean =>
    isOptional ||
    (other.parameter === parameter && (parameter !== undefined || other.required !== true));
  // Error edges count as alternatives, because a handler of several failures should run for any of them.
  const { alternatives = [], rivals = [] } = Object.groupBy(
    possible.edgesInto(to).filter((other) => other !== edge && standsIn(other)),
    (other) =>
      (isErrorEdge(edge) && isErrorEdge(other)) || possible.areExclusive(edge, other)
        ? 'alternatives'
        : 'rivals',
  );
  if (rivals.length === 0) return undefined;
  const alone = formulas.and(without, formulas.not(formulas.any(alternatives.map(taken))));
  const by = rivals.find(
    (other) => other.required !== false && formulas.and(alone, taken(other)) !== NEVER,
  );
  return by && { edge, by, hasAlternative: alternatives.length > 0 };
}

function outvotingWarning(possible: PossibleRuns, node: NodeId): NodeWarning | undefined {
  const found: Outvoted[] = [];
  for (const edge of possible.edgesInto(node)) {
    const warning = possible.formulas.isExhausted ? undefined : outvotedOf(possible, edge);
    if (warning !== undefined) found.push(warning);
  }
  const [first, ...others] = found.toSorted(
    (a, b) => Number(a.hasAlternative) - Number(b.hasAlternative),
  );
  if (first === undefined) return undefined;
  const likewise = others.map(({ edge }) => edgeText(edge));
  const finding = [
    `${node} can run although the edge ${edgeText(first.edge)} is not taken, since ${edgeText(first.by)} is enough.`,
    ...(likewise.length > 0 ? [`It can also run without ${listText(likewise)}.`] : []),
  ].join(' ');
  return {
    node,
    detail:
      `${finding} Set "required": true on each edge that ${node} always needs, or ` +
      '"required": false if this is intended.',
    plain: `${finding} Mark every edge that ${node} always needs as required.`,
  };
}

function neverWarning(possible: PossibleRuns, node: NodeId): NodeWarning | undefined {
  const required = possible.edgesInto(node).filter((edge) => edge.required === true);
  if (required.length === 0 || possible.runs(node) !== NEVER) return undefined;
  if (required.some((edge) => possible.taken(edge) === NEVER)) return undefined;
  const finding =
    `${node} can never run: no run takes ${listText(required.map(edgeText))} together with ` +
    'everything else that it needs.';
  return {
    node,
    detail: `${finding} Remove "required" from edges that are alternatives.`,
    plain: `${finding} Edges that are alternatives must not be required.`,
  };
}

/** @param dag is valid */
export function edgeWarningsOf(dag: DagShape, signatureOf: SignatureOf): readonly NodeWarning[] {
  if (dag.edges.every(({ when }) => when === undefined)) return [];
  const possible = new PossibleRuns(dag, signatureOf);
  const warnings: NodeWarning[] = [];
  for (const { id: node } of dag.nodes) {
    const incoming = possible.edgesInto(node);
    const isHandler = incoming.every((edge) => edge.required !== true && isErrorEdge(edge));
    if (incoming.length < 2 || isHandler) continue;
    const warning = neverWarning(possible, node) ?? outvotingWarning(possible, node);
    if (possible.formulas.isExhausted) {
      const unknown = `The DAG has too many branches to check whether ${node} and later nodes can run without an edge that they need. Move a part into a sub-DAG.`;
      return [...warnings, { node, detail: unknown }];
    }
    if (warning !== undefined) warnings.push(warning);
  }
  return warnings;
}
