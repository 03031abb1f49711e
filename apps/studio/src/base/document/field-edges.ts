/**
 * The edges that bring a block the fields of its chips. They follow from the forms and the lines, and only
 * ever come from a node that the lines put before the block. So a chip never changes what runs. Pure.
 */
import {
  type DagEdge,
  type DagNode,
  isErrorEdge,
  isTimeoutEdge,
  type NodeId,
} from '@stormglass/core';
import { isFieldChip, originOf } from './form-values.ts';
import { chipsInForm, FROM_PORTS, type StoredForm, storedFormOf } from './forms.ts';

interface Graph {
  readonly nodes: readonly DagNode[];
  readonly edges: readonly DagEdge[];
}

export const isFieldEdge = (
  { to, parameter = '' }: DagEdge,
  nodes: ReadonlyMap<NodeId, DagNode>,
): boolean => FROM_PORTS.includes(parameter) && storedFormOf(nodes.get(to)) !== undefined;

/** Which nodes come before which, by lines. */
export class Precedence {
  readonly lines: readonly DagEdge[];
  readonly #nodes: ReadonlyMap<NodeId, DagNode>;
  readonly #into: ReadonlyMap<NodeId, readonly DagEdge[]>;
  readonly #from: ReadonlyMap<NodeId, readonly DagEdge[]>;
  readonly #before = new Map<NodeId, ReadonlySet<NodeId>>();

  constructor({ nodes, edges }: Graph) {
    this.#nodes = new Map(nodes.map((node) => [node.id, node]));
    this.lines = edges.filter((edge) => !isFieldEdge(edge, this.#nodes));
    this.#into = Map.groupBy(this.lines, ({ to }) => to);
    this.#from = Map.groupBy(this.lines, ({ from }) => from);
  }

  linesInto(node: NodeId): readonly DagEdge[] {
    return this.#into.get(node) ?? [];
  }

  /** The nearest first. */
  before(node: NodeId): ReadonlySet<NodeId> {
    let found = this.#before.get(node);
    if (found === undefined) {
      const nodes = new Set(this.linesInto(node).map(({ from }) => from));
      for (const reached of nodes) for (const { from } of this.linesInto(reached)) nodes.add(from);
      this.#before.set(node, (found = nodes));
    }
    return found;
  }

  /** The lines by which the ways from `source` to `node` begin. */
  #waysOut(source: NodeId, node: NodeId): readonly DagEdge[] {
    const before = this.before(node);
    return (this.#from.get(source) ?? []).filter(({ to }) => to === node || before.has(to));
  }

  /** Whether other lines put the source of an edge into a port before its node too. */
  isImplied(edge: DagEdge): boolean {
    const { from, to, parameter, when, required } = edge;
    const isOfError = required === false && isErrorEdge(edge);
    if (parameter === undefined || required === true || (when !== undefined && !isOfError))
      return false;
    const ways = this.#waysOut(from, to).filter((other) => !isOfError || other.when === when);
    return ways.some(
      (other) =>
        other.to !== to ||
        (required === false && (other.parameter === undefined || other.required !== false)) ||
        (other.parameter === undefined && other.when !== undefined),
    );
  }

  /** The edge that would bring `node` the result or the error of `source`; `undefined` if none may. */
  edgeOfField(source: NodeId, isError: boolean, node: NodeId): DagEdge | undefined {
    const edge = { from: source, to: node, required: false };
    if (storedFormOf(this.#nodes.get(source))?.block === 'parts')
      return !isError && this.linesInto(node).length > 0 ? edge : undefined;
    const ways = this.#waysOut(source, node).filter((line) => isErrorEdge(line) === isError);
    // A timeout takes no other edge of its wait, so this edge would never be taken.
    if (!isError) return ways.every(isTimeoutEdge) ? undefined : edge;
    // A failure counts as handled if a node behind an error edge runs, so this edge must handle no further
    // one.
    const handling = ways.find((line) => line.to === node || this.#isEnough(line));
    return handling && { ...edge, when: handling.when };
  }

  /** Whether `source` comes before `node`, but only by lines that bring no result, such as *Failed*. */
  bringsNoResult(source: NodeId, node: NodeId): boolean {
    return this.before(node).has(source) && this.edgeOfField(source, false, node) === undefined;
  }

  /** Whether the line's node runs whenever the line is taken. */
  #isEnough(line: DagEdge): boolean {
    const others = this.linesInto(line.to).filter((other) => other !== line);
    return others.every(
      ({ from, when, parameter, required }) =>
        (from === line.from && when === line.when) ||
        (line.parameter === undefined && parameter === undefined && required !== true),
    );
  }
}

export const noResultText = (source: string, card: string): string =>
  `${source} gives no fields on the path to ${card}.`;

/** An entry of a form's `from`. */
export const sourceName = (node: NodeId, isError: boolean): string =>
  isError ? `${node}:error` : node;

/** The nodes whose fields the form uses, as its `from` names them. A row's own blocks are none. */
export function sourcesOf(form: StoredForm): string[] {
  const inner = new Set(form.block === 'row' ? form.row.map(({ id }) => id) : []);
  const origins = chipsInForm(form).filter(isFieldChip).map(originOf);
  const names = origins.flatMap(({ node, isError }) =>
    node === undefined || inner.has(node) ? [] : sourceName(node, isError),
  );
  return [...new Set(names)];
}

/** A source keeps its place, so that a run that waits and a diff see no change where there is none. */
function placed(before: StoredForm['from'] = [], sources: readonly string[]): (string | null)[] {
  const from = before.map((name) => (name !== null && sources.includes(name) ? name : null));
  for (const name of sources.filter((source) => !from.includes(source))) {
    const free = from.indexOf(null);
    from[free === -1 ? from.length : free] = name;
  }
  return from.slice(
    0,
    Math.min(FROM_PORTS.length, from.findLastIndex((name) => name !== null) + 1),
  );
}

/** The node's `from`, and the edges into its ports. A source that is not before it gets no edge. */
export function fieldEdgesOf(node: NodeId, form: StoredForm, precedence: Precedence) {
  const from = placed(form.from, sourcesOf(form));
  const edges = from.flatMap((name, at): DagEdge | [] => {
    const [source = '', error] = name?.split(':') ?? [];
    const edge = precedence.edgeOfField(source, error !== undefined, node);
    return edge === undefined ? [] : { ...edge, parameter: FROM_PORTS[at] };
  });
  return { from, edges };
}
