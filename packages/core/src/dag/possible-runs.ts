/**
 * Models all possible runs of a DAG as Boolean formulas over the outcomes of its nodes. The formulas mirror
 * `takenEdges` and `decideNode`. Any function may return any value, and may fail if an error edge catches the
 * failure.
 */
import type { NodeId } from '../base/ids.ts';
import { conditionFormulas } from './condition-formulas.ts';
import { isErrorEdge, isTimeoutEdge, parseCondition } from './condition.ts';
import { type DagShape, topologicalOrder } from './dag-shape.ts';
import type { DagEdge, DagNode } from './dag.ts';
import { afterAlternatives } from './decide-node.ts';
import type { Expression } from './expression.ts';
import { ALWAYS, type Formula, Formulas, NEVER } from './formulas.ts';
import { isPortNeeded, type SignatureOf } from './signature.ts';

/** The work that each character of a condition charges to the limit of `Formulas`. */
const ROWS_PER_CHARACTER = 4;

/** A draft may have a condition that does not parse. It is treated as a test of an independent value. */
function expressionOf(when: string): Expression | 'else' | 'timeout' {
  const parsed = parseCondition(when);
  if (!parsed.ok) return { kind: 'path', names: [when] };
  return 'expression' in parsed.condition ? parsed.condition.expression : parsed.condition.about;
}

/** A group of incoming edges, at least one of which must be taken for the node to run. */
export interface Need {
  /** A required edge, the alternatives without a parameter, the edges into one port, or all edges. */
  readonly kind: 'required' | 'after' | 'port' | 'any';
  readonly edges: readonly DagEdge[];
}

export class PossibleRuns {
  readonly formulas = new Formulas();
  readonly #signatureOf: SignatureOf;
  readonly #nodes: ReadonlyMap<NodeId, DagNode>;
  readonly #incoming: ReadonlyMap<NodeId, readonly DagEdge[]>;
  readonly #outgoing: ReadonlyMap<NodeId, readonly DagEdge[]>;
  /**
   * The nodes that have no formulas yet, in reverse order. They are computed lazily, since most are never
   * needed.
   */
  readonly #left: NodeId[];
  readonly #ends = new Map<NodeId, { readonly runs: Formula; readonly succeeds: Formula }>();
  readonly #taken = new Map<DagEdge, Formula>();

  /** @param dag has no cycle */
  constructor(dag: DagShape, signatureOf: SignatureOf) {
    this.#signatureOf = signatureOf;
    this.#nodes = new Map(dag.nodes.map((node) => [node.id, node]));
    this.#incoming = Map.groupBy(dag.edges, ({ to }) => to);
    this.#outgoing = Map.groupBy(dag.edges, ({ from }) => from);
    this.#left = topologicalOrder(dag).toReversed();
  }

  edgesInto(node: NodeId): readonly DagEdge[] {
    return this.#incoming.get(node) ?? [];
  }

  edgesFrom(node: NodeId): readonly DagEdge[] {
    return this.#outgoing.get(node) ?? [];
  }

  runs(node: NodeId): Formula {
    return this.#endOf(node)?.runs ?? NEVER;
  }

  succeeds(node: NodeId): Formula {
    return this.#endOf(node)?.succeeds ?? NEVER;
  }

  /** @param edge one of the DAG's own objects */
  readonly taken = (edge: DagEdge): Formula => {
    this.#endOf(edge.from);
    return this.#taken.get(edge) ?? NEVER;
  };

  /** Whether no run takes both edges. False if the work limit was reached. */
  areExclusive(a: DagEdge, b: DagEdge): boolean {
    const both = this.formulas.and(this.taken(a), this.taken(b));
    return both === NEVER && !this.formulas.isExhausted;
  }

  /** Whether the node is skipped if this port gets no value. True if the node's function is unknown. */
  isNeeded(id: NodeId, port: string): boolean {
    const node = this.#nodes.get(id);
    return node !== undefined && (isPortNeeded(node, port, this.#signatureOf) ?? true);
  }

  /** The node runs if and only if all of these needs are met. Each need has at least one edge. */
  needsOf(node: NodeId, incoming = this.edgesInto(node)): readonly Need[] {
    const needs: readonly Need[] = [
      ...incoming.flatMap((edge) =>
        edge.required === true ? { kind: 'required' as const, edges: [edge] } : [],
      ),
      { kind: 'after', edges: afterAlternatives(incoming) },
      ...[...Map.groupBy(incoming, ({ parameter }) => parameter)].flatMap(([port, edges]) =>
        port !== undefined && this.isNeeded(node, port) ? { kind: 'port' as const, edges } : [],
      ),
      { kind: 'any', edges: incoming },
    ];
    return needs.filter(({ edges }) => edges.length > 0);
  }

  /** The runs that take at least one of the edges. */
  readonly takesAny = (edges: readonly DagEdge[]): Formula =>
    this.formulas.any(edges.map(this.taken));

  /** The runs in which the node would run if it had only these of its edges. */
  runsBy(node: NodeId, incoming: readonly DagEdge[]): Formula {
    return this.formulas.all(this.needsOf(node, incoming).map(({ edges }) => this.takesAny(edges)));
  }

  #endOf(node: NodeId) {
    while (!this.#ends.has(node) && !this.formulas.isExhausted) {
      const next = this.#left.pop();
      if (next === undefined) break;
      this.#decideEdges(next, this.#runsIf(next));
    }
    return this.#ends.get(node);
  }

  #runsIf(node: NodeId): Formula {
    const { formulas } = this;
    return formulas.all(
      this.needsOf(node).map(({ edges }) =>
        formulas.any(edges.map((edge) => this.#taken.get(edge) ?? NEVER)),
      ),
    );
  }

  #decideEdges(node: NodeId, runs: Formula): void {
    const { formulas } = this;
    const outgoing = this.edgesFrom(node);
    for (const { when = '' } of outgoing) formulas.spend(when.length * ROWS_PER_CHARACTER);
    if (formulas.isExhausted) return;
    const asking = outgoing.flatMap((edge) => {
      const expression = edge.when === undefined ? undefined : expressionOf(edge.when);
      return typeof expression === 'object' ? { edge, expression } : [];
    });
    const formulaOf = conditionFormulas(
      formulas,
      asking.map(({ expression }) => expression),
    );
    const holds = new Map(asking.map(({ edge, expression }) => [edge, formulaOf(expression)]));
    const anyHolds = (isError: boolean): Formula =>
      formulas.any([...holds].flatMap(([edge, one]) => (isErrorEdge(edge) === isError ? one : [])));
    // A failure that takes no edge ends the run, so no later node is decided.
    const isCaught = anyHolds(true);
    const fails = isCaught === NEVER ? NEVER : formulas.all([runs, isCaught, formulas.variable()]);
    const succeeds = formulas.and(runs, formulas.not(fails));
    const otherwise = formulas.not(anyHolds(false));
    const timesOut = outgoing.some(isTimeoutEdge) ? formulas.variable() : NEVER;
    const isAnswered = formulas.and(succeeds, formulas.not(timesOut));
    for (const edge of outgoing) {
      const condition = edge.when === undefined ? ALWAYS : (holds.get(edge) ?? otherwise);
      if (isTimeoutEdge(edge)) this.#taken.set(edge, formulas.and(succeeds, timesOut));
      else this.#taken.set(edge, formulas.and(isErrorEdge(edge) ? fails : isAnswered, condition));
    }
    this.#ends.set(node, { runs, succeeds });
  }
}
