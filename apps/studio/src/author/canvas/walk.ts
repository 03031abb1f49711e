/** Walking the drawing with the arrow keys: right and left along lines, up and down in a column. Pure. */
import { START } from '../../base/blocks/drawing.ts';
import { INDENT } from '../../base/graph/node-geometry.ts';
import type { Placed, Scene } from './scene.ts';

export type WalkDirection = 'downstream' | 'upstream' | 'above' | 'below';

const byHeight = (cards: readonly Placed[]): Placed[] => cards.toSorted((a, b) => a.y - b.y);

/** The nearest card on one side, for moving to or from a card that has no lines of its own. */
function beside({ cards, input }: Scene, here: Placed, side: 1 | -1): Placed | undefined {
  const isAlone = ({ id }: Placed) =>
    input.sketch.drawing.lines.every(
      ({ from, to, edges }) => edges.length === 0 || (from !== id && to !== id),
    );
  const away = ({ x, y }: Placed) => Math.hypot(x - here.x, y - here.y);
  return cards
    .filter(
      (card) =>
        card.id !== START && (card.x - here.x) * side > 0 && (isAlone(here) || isAlone(card)),
    )
    .toSorted((a, b) => away(a) - away(b))[0];
}

/** The card to go to, or `undefined` when there is none that way. */
export function walk(scene: Scene, id: string, direction: WalkDirection): string | undefined {
  const here = scene.byId.get(id);
  if (here === undefined) return undefined;
  if (direction === 'above' || direction === 'below') {
    const reach = scene.isStacked ? 2 * INDENT : INDENT;
    const column = byHeight(scene.cards.filter(({ x }) => Math.abs(x - here.x) <= reach + 16));
    const next = column[column.indexOf(here) + (direction === 'above' ? -1 : 1)];
    if (next !== undefined || !scene.isStacked) return next?.id;
    // A side branch has no card above its first one, and a column none below its last.
    const { lines } = scene.input.sketch.drawing;
    const own = here.box ?? id;
    return direction === 'above'
      ? lines.find(({ to }) => to === own)?.from
      : lines.find(({ from }) => from === own)?.to;
  }
  // Branches that stand side by side have no line between them.
  const side = direction === 'downstream' ? 1 : -1;
  const [neighbour] = scene.cards
    .filter(
      ({ x, y, box }) =>
        scene.isStacked && y === here.y && (x - here.x) * side > 0 && box === undefined,
    )
    .toSorted((a, b) => (a.x - b.x) * side);
  if (neighbour !== undefined) return neighbour.id;
  const [own, other] =
    direction === 'downstream' ? (['from', 'to'] as const) : (['to', 'from'] as const);
  const lines = scene.input.sketch.drawing.lines.filter((line) => line[own] === (here.box ?? id));
  const [next] = byHeight(lines.flatMap((line) => scene.byId.get(line[other]) ?? []));
  const near = beside(scene, here, side);
  return (next === undefined || next.id === START ? (near ?? next) : next)?.id;
}
