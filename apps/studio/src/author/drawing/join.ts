/** Whether a card with several lines runs after one of them, or only after all. Pure. */
import {
  afterAlternatives,
  type DagEdge,
  type Formula,
  NEVER,
  type NodeId,
  outvotedOf,
} from '@stormglass/core';
import type { Card, Line } from '../../base/blocks/drawing.ts';
import type { Command } from '../../base/document/command.ts';
import { edgeKey } from '../../base/document/document.ts';
import { drawCommands, isDashed } from '../../base/document/lines.ts';
import { orderingEdge } from './line-edits.ts';
import type { Sketch } from './sketch.ts';

export interface Join {
  /** `undefined` until its author has chosen. It then runs as with `or`. */
  readonly chosen: 'and' | 'or' | undefined;
  /** Whether its author must choose: not yet done, or later lines have made a join that saving refuses. */
  readonly isOpen: boolean;
  /** The cards whose lines it is about. */
  readonly sources: readonly string[];
  /** `undefined` if `required` cannot express it for these lines. */
  readonly and: readonly Command[] | undefined;
  readonly or: readonly Command[];
}

const require = (edge: DagEdge, required: boolean | undefined): Command => ({
  type: 'set-required',
  edge: edgeKey(edge),
  required,
});

/**
 * With `and`, a card needs each line, or else a line that excludes it, as No excludes Yes. A node has only
 * one group of alternatives besides its required edges, and any edge of that group is enough. So there are no
 * commands if the group would let the card run in other runs than those, if no line is left to require, or
 * if the card could never run.
 */
function andCommands({ possible }: Sketch, edges: readonly DagEdge[]): Command[] | undefined {
  const { formulas, takesAny } = possible;
  const choiceOf = (edge: DagEdge) =>
    edges.filter((other) => other === edge || possible.areExclusive(edge, other));
  const alternatives = edges.filter((edge) => choiceOf(edge).length > 1);
  if (alternatives.length === edges.length) return undefined;
  const required = edges.filter((edge) => !alternatives.includes(edge));
  const written = formulas.all([
    ...required.map(possible.taken),
    ...(alternatives.length > 0 ? [takesAny(alternatives)] : []),
  ]);
  const isOutvoted = (edge: DagEdge) =>
    formulas.and(written, formulas.not(takesAny(choiceOf(edge)))) !== NEVER;
  if ((written === NEVER || alternatives.some(isOutvoted)) && !formulas.isExhausted)
    return undefined;
  return edges.map((edge) => require(edge, required.includes(edge) ? true : undefined));
}

/**
 * `undefined` unless two lines can arrive together, and one of them also alone, or the card needs lines that
 * never arrive together.
 */
export function joinOf(sketch: Sketch, card: Card): Join | undefined {
  const edges = sketch.drawing.precedence
    .linesInto(card.entry)
    .filter(({ parameter }) => parameter === undefined);
  if (card.box !== undefined || edges.length < 2) return undefined;
  const { possible } = sketch;
  const { formulas, taken } = possible;
  const differ = (a: DagEdge, b: DagEdge) =>
    taken(a) !== taken(b) && formulas.and(taken(a), taken(b)) !== NEVER;
  const isAnd = edges.some(({ required }) => required === true);
  const isOr = edges.every(({ required }) => required === false);
  const neverRuns =
    isAnd &&
    possible.runs(card.entry) === NEVER &&
    edges.every((edge) => edge.required !== true || taken(edge) !== NEVER);
  if (!neverRuns && !edges.some((edge) => edges.some((other) => differ(edge, other))))
    return undefined;
  const isRefused =
    (neverRuns || edges.some((edge) => outvotedOf(possible, edge) !== undefined)) &&
    !formulas.isExhausted;
  return {
    chosen: isAnd ? 'and' : isOr ? 'or' : undefined,
    isOpen: !(isAnd || isOr) || isRefused,
    sources: [...new Set(edges.map(({ from }) => sketch.drawing.ownerOf.get(from) ?? from))],
    and: andCommands(sketch, edges),
    or: edges.map((edge) => require(edge, false)),
  };
}

type TakenEdge = DagEdge & { readonly taken: Formula };

/** The runs in which the node would run if these were the edges into it. */
export function runsWith({ possible }: Sketch, node: NodeId, edges: readonly TakenEdge[]): Formula {
  const { formulas } = possible;
  const needed = edges.filter(
    ({ parameter }) => parameter !== undefined && possible.isNeeded(node, parameter),
  );
  const needs = [
    edges,
    afterAlternatives(edges),
    ...edges.filter(({ required }) => required === true).map((edge) => [edge]),
    ...Map.groupBy(needed, ({ parameter }) => parameter).values(),
  ];
  return formulas.all(
    needs
      .filter(({ length }) => length > 0)
      .map((some) => formulas.any(some.map(({ taken }) => taken))),
  );
}

const requiredOf = ({ edges }: Line) => edges.find(isDashed)?.required;

/**
 * The lines around a deleted card become lines that only order, with the *and* or *or* by which the card at
 * their end runs as before. If there is none, its choice is open again.
 */
export function joinedCommands(
  sketch: Sketch,
  card: Card,
  into: readonly Line[],
  onward: readonly Line[],
): Command[] {
  const { possible, drawing } = sketch;
  return onward.flatMap((next) => {
    const to = sketch.card(next.to)?.entry ?? next.to;
    const before = drawing.precedence
      .linesInto(to)
      .filter((edge) => !drawing.portChips.has(edge))
      .map((edge) => ({
        ...edge,
        taken: edge.from === card.id ? possible.runs(card.entry) : possible.taken(edge),
      }));
    const others = before.filter(({ from }) => from !== card.id);
    const joined = (required: (line: Line) => boolean | undefined) =>
      into.flatMap((line): TakenEdge | [] => {
        const edge = orderingEdge(sketch, line, to);
        if (edge === undefined || others.some((other) => edgeKey(other) === edgeKey(edge)))
          return [];
        const [own] = line.edges;
        const taken = own === undefined ? possible.runs(edge.from) : possible.taken(own);
        return { ...edge, required: required(line), taken };
      });
    const open = joined(() => undefined);
    const runs = runsWith(sketch, to, before);
    const alike = [
      joined((line) => requiredOf(next) ?? (into.length > 1 ? requiredOf(line) : undefined)),
      joined(requiredOf),
      open,
      joined(() => true),
    ].find(
      (edges) =>
        runsWith(sketch, to, [...others, ...edges]) === runs && !possible.formulas.isExhausted,
    );
    const edges = (alike ?? open).map(({ taken: _taken, required, ...edge }) =>
      required === undefined ? edge : { ...edge, required },
    );
    const reopened = alike === undefined ? others.filter(isDashed) : [];
    return [...drawCommands(edges), ...reopened.map((edge) => require(edge, undefined))];
  });
}
