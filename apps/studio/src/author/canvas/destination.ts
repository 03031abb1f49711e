/** The connection of a new card, where the user has not said all of it. Pure. */
import type { NodeId, NodePlace } from '@stormglass/core';
import { type Card, START } from '../../base/blocks/drawing.ts';
import { ANSWERED, continues } from '../../base/blocks/outcomes.ts';
import { calleeKey, type CalleeName } from '../../base/document/callees.ts';
import type { FormBlock } from '../../base/document/forms.ts';
import type { LinkSource } from '../../base/document/lines.ts';
import { outputId } from '../../base/document/outputs.ts';
import type { Selection } from '../../base/document/selection-store.ts';
import { offeredPorts } from '../../base/document/forms.ts';
import { formOfNew, type NewBlock, type Where } from '../drawing/card-edits.ts';
import type { Destination } from './interaction-store.ts';
import { bringsValue, labelOf, nameOf, wayOf } from './links.ts';
import { inReadingOrder } from './placement.ts';
import { outerCards, type Scene, takesMore } from './scene.ts';
import { NODE_WIDTH } from '../../base/graph/node-geometry.ts';
import { MEASURES } from './measure/card-geometry.ts';
import { fitsInForEach } from '../../base/blocks/kinds/table.ts';

export type Addition = NewBlock | CalleeName;

const blockOf = (what: Addition): FormBlock | undefined =>
  'block' in what ? what.block : undefined;

/** A function or a sub-DAG. */
const isCode = (what: Addition): boolean => !('block' in what) && what.wait === undefined;

function fitsIn(box: Card, what: Addition): boolean {
  if (isCode(what)) return box.row.length === 0;
  return takesMore(box) && 'block' in what && fitsInForEach(formOfNew(what));
}

/** After a card, or after the start: into its box, its first open outcome, or the one line that leaves it. */
export function behind(scene: Scene, what: Addition, id: NodeId, chosen?: string): Destination {
  const { sketch } = scene.input;
  const [card, { lines }] = [sketch.card(id), sketch.drawing];
  const box =
    card?.kind === 'each' && card.row.length === 0 && chosen === undefined
      ? card
      : sketch.card(card?.box);
  if (box !== undefined && fitsIn(box, what)) return { box: box.id, behind: card?.box && id };
  if (card?.box !== undefined) return behind(scene, what, card.box, outputId({}));
  const outcomes = card?.outcomes ?? [];
  const outcome =
    outcomes.find((candidate) => candidate.id === chosen) ??
    outcomes.find(({ label, end }) => label === ANSWERED && end !== undefined) ??
    outcomes.find(({ isOpen, end }) => isOpen && end !== 'ignored') ??
    outcomes[0];
  const [line, second] = lines.filter((candidate) =>
    card !== undefined && outcome === undefined
      ? candidate.to === id
      : candidate.from === id && outputId(candidate.output) === outputId(outcome?.output ?? {}),
  );
  const goesBetween =
    (scene.isStacked || (card !== undefined && isCode(what))) &&
    second === undefined &&
    blockOf(what) !== 'respond';
  if (line !== undefined && goesBetween) return { line: line.key };
  return card && !outcome ? {} : { link: { ...outcome?.output, kind: 'result', node: id } };
}

/** The last card that nothing follows, or that has an open outcome. Without one, the last of all. */
function lastOf(scene: Scene): NodeId {
  const { lines } = scene.input.sketch.drawing;
  const cards = inReadingOrder(outerCards(scene)).flatMap(({ card }) =>
    card?.isReached === true ? card : [],
  );
  const isEnd = ({ id, outcomes }: Card) =>
    outcomes.some(({ isOpen, end }) => isOpen && end !== 'ignored') ||
    (outcomes.length > 0 && lines.every(({ from }) => from !== id));
  return (cards.findLast(isEnd) ?? cards.at(-1))?.id ?? START;
}

/** The way out without a line that is nearest to a place, among those above it. */
function nearestEnd(scene: Scene, place: NodePlace): { id: NodeId; outcome: string } | undefined {
  const point = { x: place.x + NODE_WIDTH / 2, y: place.y + MEASURES.rail };
  const ends = outerCards(scene).flatMap(({ id, x, y, card, geometry }) =>
    (card?.isReached === true ? (geometry?.exits ?? []) : [])
      .filter(
        ({ hasLine, outcome }, at) =>
          !hasLine && (at === 0 || outcome.end === 'ends' || continues(outcome)),
      )
      .map((exit) => ({ id, outcome: exit.outcome.id, x: x + exit.x, y: y + exit.y })),
  );
  // The user aims below a card, and anywhere across its width.
  const away = ({ x, y }: NodePlace) => Math.hypot((point.x - x) / 3, point.y - y);
  return ends.filter(({ y }) => y < point.y).toSorted((a, b) => away(a) - away(b))[0];
}

/**
 * After the end above the pointer, or else after the selected card or the last one. Among functions, a
 * further one hangs on the start, unless it follows the selection.
 */
export function completed(
  scene: Scene,
  what: Addition,
  to: Destination,
  selection: Selection,
): Destination {
  if ((to.link ?? to.line ?? to.box) !== undefined) return to;
  const { selectedNode = '', output, nodes, edges } = selection;
  const { lines } = scene.input.sketch.drawing;
  const line =
    nodes.size === 0 && edges.size === 1 ? lines.find(({ key }) => edges.has(key)) : undefined;
  if (line !== undefined && to.place === undefined) return { line: line.key };
  const isFollowing = to.place === undefined && scene.byId.has(selectedNode);
  if (isCode(what) && !scene.isStacked && output === undefined && !isFollowing) return to;
  const end = to.place && scene.isStacked ? nearestEnd(scene, to.place) : undefined;
  if (end !== undefined) return { ...to, ...behind(scene, what, end.id, end.outcome) };
  const selected = scene.byId.get(selectedNode);
  const isRespond = selected?.card?.outcomes.length === 0 && selected.box === undefined;
  const id = selected === undefined || isRespond ? lastOf(scene) : selectedNode;
  return { ...to, ...behind(scene, what, id, id === selectedNode ? output : undefined) };
}

export function whereOf({ input: { sketch } }: Scene, what: Addition, to: Destination): Where {
  const { link, box } = to;
  const line = sketch.drawing.lines.find(({ key }) => key === to.line);
  const portFrom = (source: LinkSource) => {
    if ('block' in what) return undefined;
    if (what.wait !== undefined)
      return sketch.drawing.hasBlocks || source.node === START ? undefined : 'question';
    const [first] = offeredPorts(sketch.callees?.get(calleeKey(what))?.parameters ?? []);
    return bringsValue(sketch, source) || line?.port !== undefined ? first : undefined;
  };
  if (box !== undefined) {
    const at = sketch.card(box)?.row.findIndex(({ id }) => id === to.behind) ?? -1;
    return { kind: 'box', box, at: at === -1 ? undefined : at + 1 };
  }
  if (line !== undefined)
    return { kind: 'line', key: line.key, port: portFrom({ ...line.output, node: line.from }) };
  return link?.kind === 'result'
    ? { kind: 'after', ...wayOf(link), port: portFrom(link) }
    : { kind: 'apart' };
}

/** Such as `after Yes of approve`. */
export function destinationText(
  { input: { sketch } }: Scene,
  { link, line: key, box }: Destination,
): string {
  const line = sketch.drawing.lines.find((candidate) => candidate.key === key);
  const sourceText = (source: LinkSource) =>
    [labelOf(sketch, source), nameOf(source.node)].filter((text) => text !== '').join(' of ');
  if (box !== undefined) return `in ${box}`;
  if (line !== undefined)
    return `between ${sourceText({ ...line.output, node: line.from })} and ${line.to}`;
  if (link === undefined) return '';
  return link.kind === 'result' ? `after ${sourceText(link)}` : `before ${link.node}`;
}
