/** Whether a card with several lines runs after one of them, or only after all. Pure. */
import { type DagEdge, NEVER } from '@stormglass/core';
import type { Card } from '../../base/blocks/drawing.ts';
import type { Command } from '../../base/document/command.ts';
import { edgeKey } from '../../base/document/document.ts';
import type { Sketch } from './sketch.ts';

export interface Join {
  /** `undefined` until its author has chosen. It then runs as with `or`. */
  readonly chosen: 'and' | 'or' | undefined;
  /** The cards whose lines it is about. */
  readonly sources: readonly string[];
  readonly and: readonly Command[];
  readonly or: readonly Command[];
}

const require = (edge: DagEdge, required: boolean | undefined): Command => ({
  type: 'set-required',
  edge: edgeKey(edge),
  required,
});

/** `undefined` unless two lines can arrive together, and one of them also alone. */
export function joinOf(sketch: Sketch, card: Card): Join | undefined {
  const edges = sketch.drawing.precedence
    .linesInto(card.entry)
    .filter(({ parameter }) => parameter === undefined);
  if (card.box !== undefined || edges.length < 2) return undefined;
  const { possible } = sketch;
  const { formulas, taken } = possible;
  const differ = (one: DagEdge, other: DagEdge) =>
    taken(one) !== taken(other) && formulas.and(taken(one), taken(other)) !== NEVER;
  if (!edges.some((one) => edges.some((other) => differ(one, other)))) return undefined;
  // Of lines that exclude each other, such as those of Yes and No, one is enough also with `and`.
  const isAlternative = (one: DagEdge) =>
    edges.some((other) => other !== one && possible.areExclusive(one, other));
  const isAnd = edges.some(({ required }) => required === true);
  const isOr = edges.every(({ required }) => required === false);
  return {
    chosen: isAnd ? 'and' : isOr ? 'or' : undefined,
    sources: [...new Set(edges.map(({ from }) => sketch.drawing.ownerOf.get(from) ?? from))],
    and: edges.map((edge) => require(edge, isAlternative(edge) ? undefined : true)),
    or: edges.map((edge) => require(edge, false)),
  };
}
