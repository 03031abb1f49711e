/**
 * Finds nodes that can run even though one of their incoming edges was not taken, and nodes whose required
 * edges prevent them from ever running (docs/guides/flows.md#when-a-node-runs).
 */
import type { Failure } from '../base/failure.ts';
import type { NodeId } from '../base/ids.ts';
import { isErrorEdge } from './condition.ts';
import type { DagShape } from './dag-shape.ts';
import type { DagEdge } from './dag.ts';
import type { DecidedEdge } from './decide-node.ts';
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

/** Saving refuses a finding that has an `id`. The other says that the DAG is too large to check. */
interface EdgeFinding extends NodeWarning {
  readonly id?: 'outvoted-edge' | 'never-runs';
}

const NAMED_MAX = 5;
const CONDITION_SHOWN_MAX = 60;

function edgeText({ from, to, parameter, when }: DagEdge): string {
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

interface Outvoted {
  readonly edge: DagEdge;
  readonly by: DagEdge;
  /** The edges that exclude this one, and stand in for it. */
  readonly alternatives: readonly DagEdge[];
  /** The edges that can be taken together with this one, and are enough without it. */
  readonly rivals: readonly DagEdge[];
}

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
  return by && { edge, by, alternatives, rivals };
}

function outvotingWarning(possible: PossibleRuns, node: NodeId): EdgeFinding | undefined {
  const found: Outvoted[] = [];
  for (const edge of possible.edgesInto(node)) {
    const warning = possible.formulas.isExhausted ? undefined : outvotedOf(possible, edge);
    if (warning !== undefined) found.push(warning);
  }
  const [first, ...others] = found.toSorted(
    (a, b) => Math.sign(a.alternatives.length) - Math.sign(b.alternatives.length),
  );
  if (first === undefined) return undefined;
  const likewise = others.map(({ edge }) => edgeText(edge));
  const finding = [
    `${node} can run although the edge ${edgeText(first.edge)} is not taken, since ${edgeText(first.by)} is enough.`,
    ...(likewise.length > 0 ? [`It can also run without ${listText(likewise)}.`] : []),
  ].join(' ');
  return { node, id: 'outvoted-edge', detail: finding };
}

function neverWarning(possible: PossibleRuns, node: NodeId): EdgeFinding | undefined {
  const required = possible.edgesInto(node).filter((edge) => edge.required === true);
  if (required.length === 0 || possible.runs(node) !== NEVER) return undefined;
  if (required.some((edge) => possible.taken(edge) === NEVER)) return undefined;
  const finding =
    `${node} can never run: no run takes ${listText(required.map(edgeText))} together with ` +
    'everything else that it needs.';
  return { node, id: 'never-runs', detail: finding };
}

const hasRivals = (incoming: readonly DagEdge[]): boolean =>
  incoming.length > 1 && incoming.some((edge) => edge.required === true || !isErrorEdge(edge));

/** @param dag is valid */
export function edgeWarningsOf(dag: DagShape, signatureOf: SignatureOf): readonly EdgeFinding[] {
  if (dag.edges.every(({ when }) => when === undefined)) return [];
  const possible = new PossibleRuns(dag, signatureOf);
  const warnings: EdgeFinding[] = [];
  for (const { id: node } of dag.nodes) {
    if (!hasRivals(possible.edgesInto(node))) continue;
    const warning = neverWarning(possible, node) ?? outvotingWarning(possible, node);
    if (possible.formulas.isExhausted) {
      const unknown = `The DAG has too many branches to check whether ${node} and later nodes can run without an edge that they need. Move a part into a sub-DAG.`;
      return [...warnings, { node, detail: unknown }];
    }
    if (warning !== undefined) warnings.push(warning);
  }
  return warnings;
}

/** By the edges of a DAG, which the runs of one version share. */
const contests = new WeakMap<readonly DagEdge[], ReadonlyMap<NodeId, readonly Outvoted[]>>();

function contestsIn(dag: DagShape, signatureOf: SignatureOf) {
  const possible = new PossibleRuns(dag, signatureOf);
  const found: Outvoted[] = [];
  for (const edge of dag.edges) {
    const outvoted = hasRivals(possible.edgesInto(edge.to)) && outvotedOf(possible, edge);
    if (possible.formulas.isExhausted) break;
    if (outvoted) found.push(outvoted);
  }
  return Map.groupBy(found, ({ edge }) => edge.to);
}

/**
 * The failure of a run in which a node is about to run although one of its edges said no, and no edge states
 * that this is intended. Saving refuses such a DAG, but one may be stored or sent as a draft.
 * @param incoming the edges into the node, each with its index among the DAG's edges
 */
export function disagreementOf(
  dag: DagShape,
  signatureOf: SignatureOf,
  node: NodeId,
  incoming: readonly (Pick<DecidedEdge, 'isTaken' | 'required'> & { readonly index: number })[],
): Failure | undefined {
  if (incoming.every(({ isTaken, required }) => isTaken || required !== undefined))
    return undefined;
  const known = contests.get(dag.edges) ?? contestsIn(dag, signatureOf);
  contests.set(dag.edges, known);
  const taken = new Set(
    incoming.flatMap(({ isTaken, index }) => (isTaken ? dag.edges[index] : [])),
  );
  for (const { edge, alternatives, rivals } of known.get(node) ?? []) {
    const by = rivals.find((rival) => rival.required !== false && taken.has(rival));
    if (by === undefined || [edge, ...alternatives].some((one) => taken.has(one))) continue;
    const detail =
      `The edges into ${node} disagree: ${edgeText(by)} was taken, and ${edgeText(edge)} was not. ` +
      `Set "required": true on each edge that ${node} always needs, or "required": false on each ` +
      'edge of which one is enough.';
    return { type: 'invalid-condition', node, detail };
  }
  return undefined;
}
