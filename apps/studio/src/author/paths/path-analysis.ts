/** A drawing with all the ways that its runs can go. Sentences and marks ask it. Pure. */
import {
  type DagEdge,
  type DagNode,
  type Formula,
  type Formulas,
  isErrorEdge,
  NEVER,
  type NodeId,
  PossibleRuns,
} from '@stormglass/core';
import { calleeKey, type Callees, signatureIn } from '../../base/document/callees.ts';
import type { DagDocument } from '../../base/document/document.ts';
import { labelAmong, outputOfEdge } from '../../base/document/outputs.ts';
import { outputKindOf } from '../../base/text/conditions.ts';
import { type WaitOutcome, waitOutcomeOf } from '../../base/text/wait-outcomes.ts';

/** The end of a loose outcome. No node has this name. */
const NOWHERE = '';

/** An edge for each condition without a line, and for an `else` without one, even if that is not shown. */
function looseEdgesOf({ nodes, edges, outputs }: DagDocument): DagEdge[] {
  const edgesFrom = Map.groupBy(edges, ({ from }) => from);
  return nodes.flatMap(({ id: from }) => {
    const drawn = edgesFrom.get(from) ?? [];
    const conditions = [...drawn, ...(outputs?.get(from) ?? [])]
      .filter((one) => outputKindOf(one) === 'when')
      .map(({ when }) => when);
    const hasElse = drawn.some((edge) => outputKindOf(edge) === 'else');
    return [...new Set(conditions), ...(conditions.length === 0 || hasElse ? [] : ['else'])]
      .filter((when) => drawn.every((edge) => edge.when !== when))
      .map((when) => ({ from, to: NOWHERE, when }));
  });
}

export class PathAnalysis {
  readonly document: DagDocument;
  readonly possible: PossibleRuns;
  readonly formulas: Formulas;
  /** The outcomes without a line, as edges that lead nowhere. */
  readonly loose: readonly DagEdge[];
  /** The number of nodes, other than waits, that have a condition about their result. */
  readonly deciders: number;
  readonly #nodes: ReadonlyMap<NodeId, DagNode>;
  readonly #whens = new Map<NodeId, readonly string[]>();
  #smooth: Formula | undefined;

  /** @param document has no cycle */
  constructor(document: DagDocument, callees: Callees) {
    const { nodes, edges } = document;
    const signatureOf = signatureIn(callees);
    this.document = document;
    this.loose = looseEdgesOf(document);
    this.possible = new PossibleRuns({ nodes, edges: [...edges, ...this.loose] }, (node) =>
      signatureOf(calleeKey(node)),
    );
    this.formulas = this.possible.formulas;
    this.#nodes = new Map(nodes.map((node) => [node.id, node]));
    this.deciders = nodes.filter(
      ({ id, wait }) => wait === undefined && this.conditionsOf(id).length > 0,
    ).length;
  }

  node(id: NodeId): DagNode | undefined {
    return this.#nodes.get(id);
  }

  /** The edges that are drawn. */
  linesFrom(node: NodeId): readonly DagEdge[] {
    return this.possible.edgesFrom(node).filter(({ to }) => to !== NOWHERE);
  }

  /** The node's conditions about its result. */
  conditionsOf(node: NodeId): readonly string[] {
    return this.#whensOf(node).filter((when) => outputKindOf({ when }) === 'when');
  }

  waitOutcomeOf({ from, when }: DagEdge): WaitOutcome | undefined {
    return waitOutcomeOf(this.node(from), when, this.#whensOf(from));
  }

  /** The words on the output that the edge leaves. */
  labelOf(edge: DagEdge): string {
    const node = this.node(edge.from);
    return labelAmong(node, outputOfEdge(node, edge), this.#whensOf(edge.from));
  }

  /** Whether one run can be in all of these. */
  can(...formulas: readonly Formula[]): boolean {
    return this.formulas.all(formulas) !== NEVER;
  }

  /** The runs that take no line of an error, a No or a timeout. */
  get smooth(): Formula {
    const isRough = (edge: DagEdge): boolean =>
      isErrorEdge(edge) || ['no', 'timeout'].includes(this.waitOutcomeOf(edge)?.kind ?? '');
    this.#smooth ??= this.formulas.not(this.possible.takesAny(this.document.edges.filter(isRough)));
    return this.#smooth;
  }

  #whensOf(node: NodeId): readonly string[] {
    const whens = this.#whens.get(node) ?? [
      ...new Set(this.possible.edgesFrom(node).flatMap(({ when }) => when ?? [])),
    ];
    this.#whens.set(node, whens);
    return whens;
  }
}
