/** The part of a drawing that decides its layout: which cards there are, and which outcome leads where. */
import type { NodePlace } from '@stormglass/core';
import { type Drawing, START } from '../blocks/drawing.ts';
import { outputId } from '../document/outputs.ts';
import { NODE_WIDTH } from './node-geometry.ts';

export interface GraphCard {
  readonly id: string;
  /** The number of cards inside it, if it is a *For each*. */
  readonly held: number | undefined;
}

export interface GraphLine {
  readonly key: string;
  readonly from: string;
  readonly to: string;
  /** The id of the outcome that it leaves. */
  readonly outcome: string;
  /** Whether it leaves the plain result. A label would not tell, since it can depend on the draft. */
  readonly isPlain: boolean;
}

export interface CardGraph {
  /** The start comes first. */
  readonly cards: readonly GraphCard[];
  /** The lines that leave one card are in the order of its outcomes. */
  readonly lines: readonly GraphLine[];
}

export type Places = ReadonlyMap<string, NodePlace>;

export function cardGraphOf({ cards, cardById, lines }: Drawing): CardGraph {
  const positions = new Map(cards.map(({ id }, at) => [id, at]));
  const ranked = lines.map(({ key, from, to, output }) => {
    const [outcome, outcomes = []] = [outputId(output), cardById.get(from)?.outcomes];
    const rank = outcomes.findIndex(({ id }) => id === outcome);
    const isPlain = (output.when ?? output.value) === undefined;
    return { line: { key, from, to, outcome, isPlain }, rank, target: positions.get(to) ?? 0 };
  });
  return {
    cards: [
      { id: START, held: undefined },
      ...cards.map(({ id, kind, row }) => ({ id, held: kind === 'each' ? row.length : undefined })),
    ],
    lines: ranked
      .toSorted((a, b) => a.rank - b.rank || a.target - b.target)
      .map(({ line }) => line),
  };
}

/** Returns the stored place of each card. A start without a node of its own has none. */
export function cardPlacesOf({ cards, start }: Drawing, ofNodes: Places): Places {
  const nodes = [[START, start.receiver?.id], ...cards.map(({ id }) => [id, id] as const)] as const;
  return new Map(
    nodes.flatMap(([card, node]) => {
      const place = node === undefined ? undefined : ofNodes.get(node);
      return place ? [[card, place] as const] : [];
    }),
  );
}

/** Whether the layout runs the DAG downward. A DAG of functions runs to the right, whatever starts it. */
export const isLaidOutDownward = ({ cards }: Drawing): boolean =>
  cards.length === 0 || cards.some(({ kind }) => !['function', 'dag', 'wait'].includes(kind));

/** Whether the DAG runs downward at these places. A drawing may also stack functions below an endpoint. */
export function isDrawnDownward(drawing: Drawing, places: Places): boolean {
  if (isLaidOutDownward(drawing)) return true;
  const start = places.get(START);
  const first = drawing.lines.flatMap(({ from, to }) => (from === START && places.get(to)) || []);
  return (
    start !== undefined &&
    first.length > 0 &&
    first.every(({ x, y }) => y > start.y && x < start.x + NODE_WIDTH)
  );
}
