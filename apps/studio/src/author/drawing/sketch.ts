/** A document with its drawing, as edits and the example read it. Pure. */
import {
  ALWAYS,
  type DagEdge,
  findCycles,
  NEVER,
  type NodeId,
  PossibleRuns,
  type SignatureOf,
} from '@stormglass/core';
import { type Card, type Drawing, drawingOf, START } from '../../base/blocks/drawing.ts';
import type { Program } from '../../base/blocks/program.ts';
import { calleeKey, type Callees, signatureIn } from '../../base/document/callees.ts';
import { applyGesture, type Command } from '../../base/document/command.ts';
import type { DagDocument } from '../../base/document/document.ts';
import type { Origin } from '../../base/document/form-values.ts';
import { outputKindOf } from '../../base/text/conditions.ts';
import { asksQuestion } from '../../base/text/wait-outcomes.ts';

type Source = Pick<Origin, 'node' | 'isError'>;

export class Sketch {
  readonly document: DagDocument;
  readonly callees: Callees | undefined;
  readonly program: Program;
  readonly drawing: Drawing;
  readonly #signatureOf: SignatureOf;
  #runs:
    | { readonly possible: PossibleRuns; readonly probes: ReadonlyMap<NodeId, DagEdge> }
    | undefined;

  constructor(
    document: DagDocument,
    callees: Callees | undefined,
    functions: Program['functions'],
  ) {
    this.document = document;
    this.callees = callees;
    this.program = { ...document, functions };
    const signatureOf = signatureIn(callees);
    this.#signatureOf = (node) => signatureOf(calleeKey(node));
    this.drawing = drawingOf(this.program, this.#signatureOf);
  }

  after(commands: readonly Command[]): Sketch {
    const document = applyGesture(this.document, { label: '', commands });
    return new Sketch(document, this.callees, this.program.functions);
  }

  card(id: string | undefined): Card | undefined {
    return this.drawing.cardById.get(id ?? '');
  }

  /** The stored node that a card's lines leave. A start may have none. */
  exitOf(id: string): NodeId | undefined {
    return id === START ? this.drawing.start.receiver?.id : id;
  }

  /** The ways that runs can go, by the lines alone. */
  get possible(): PossibleRuns {
    return this.#analyse().possible;
  }

  /** Whether it is a wait that continues with `null` when it times out. */
  mayGiveNull(id: NodeId | undefined): boolean {
    const node = this.card(id)?.node;
    if (node?.wait === undefined || node.each !== undefined) return false;
    const lines = this.document.edges.filter(({ from }) => from === id);
    return !lines.some((line) => outputKindOf(line) === 'timeout') && !asksQuestion(node, lines);
  }

  /** Whether `node` can run without a field from any of these sources. */
  mayLack(node: NodeId, ...sources: readonly Source[]): boolean {
    const sure = sources.filter((source) => source.isError || !this.mayGiveNull(source.node));
    return this.mayRunWithout(node, ...sure);
  }

  /** Whether `node` can run although none of them has passed on a value. True if that is too hard to tell. */
  mayRunWithout(node: NodeId, ...sources: readonly Source[]): boolean {
    const { possible, probes } = this.#analyse();
    const { formulas } = possible;
    const lacking = sources.map(({ node: source = '', isError }) => {
      const when = isError
        ? this.drawing.precedence.edgeOfField(source, true, node)?.when
        : undefined;
      const edge = isError
        ? possible.edgesFrom(source).find((line) => when !== undefined && line.when === when)
        : probes.get(source);
      return edge === undefined ? ALWAYS : formulas.not(possible.taken(edge));
    });
    return formulas.all([possible.runs(node), ...lacking]) !== NEVER || formulas.isExhausted;
  }

  #analyse() {
    if (this.#runs !== undefined) return this.#runs;
    const { nodes } = this.document;
    // An edge to no node tells in which runs a result is passed on.
    const probes = new Map(nodes.map(({ id }) => [id, { from: id, to: '' }]));
    const lines = findCycles(this.document).length > 0 ? [] : this.drawing.precedence.lines;
    const edges = [...lines, ...probes.values()];
    const possible = new PossibleRuns({ nodes, edges }, this.#signatureOf);
    return (this.#runs = { possible, probes });
  }
}
