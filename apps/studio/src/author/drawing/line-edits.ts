/** The commands that draw and delete lines. A text in their place says why an edit is refused. Pure. */
import { type DagEdge, hasDefault, isTimeoutEdge, type NodeId } from '@stormglass/core';
import { type Card, type CardKind, type Line, START } from '../../base/blocks/drawing.ts';
import { endIntent, LATE, type Outcome } from '../../base/blocks/outcomes.ts';
import type { Command } from '../../base/document/command.ts';
import { edgeKey } from '../../base/document/document.ts';
import { drawCommands, edgeBetween, linesOf } from '../../base/document/lines.ts';
import { nodeIn, type Output, type WithOutputs } from '../../base/document/outputs.ts';
import {
  chipOfEdge,
  isUnfilled,
  lostChipCommands,
  unfilledCommand,
} from '../../base/document/port-chips.ts';
import { waitsForValue } from '../../base/text/wait-outcomes.ts';
import type { Sketch } from './sketch.ts';

export type Edit = readonly Command[] | string;

export interface WayOut {
  /** A card or `START`. */
  readonly from: string;
  /** By default the card's first outcome. */
  readonly output?: Output | undefined;
}

export const removeEdges = (edges: readonly DagEdge[]): Command => ({
  type: 'remove',
  nodes: [],
  edges: edges.map(edgeKey),
});

export const setLoose = (node: NodeId, isLoose: boolean): Command => ({
  type: 'set-loose',
  node,
  isLoose,
});

/**
 * Makes *Timed out* of a wait for a value amber, if it has no line. A run that nobody answers would
 * otherwise continue as if somebody had.
 */
export const askLateCommands = (document: WithOutputs, node: NodeId): Command[] =>
  waitsForValue(nodeIn(document, node)) &&
  !document.edges.some((edge) => edge.from === node && isTimeoutEdge(edge))
    ? [{ type: 'set-output', node, after: LATE }]
    : [];

/** A block in a box has the lines of the box. */
export const outerCard = (sketch: Sketch, id: string): Card | undefined =>
  sketch.card(sketch.card(id)?.box ?? id);

/** @param port fills this port of a function or a sub-DAG too */
export function connectCommands(sketch: Sketch, way: WayOut, to: string, port?: string): Edit {
  const { document, drawing } = sketch;
  const [source, target] = [outerCard(sketch, way.from), outerCard(sketch, to)];
  if (target === undefined) return 'Nothing comes before the start.';
  if (source?.outcomes.length === 0)
    return 'A Respond has no output: it answers when the run ends.';
  const from = sketch.exitOf(source?.id ?? START);
  if (from === undefined)
    return drawing.lines.some((line) => line.to === target.id && line.from !== START)
      ? `${target.id} already comes after the start.`
      : [setLoose(target.id, false)];
  if (source === target || drawing.precedence.before(from).has(target.id))
    return `${target.id} comes before ${from}, so this line would create a cycle.`;
  const output = way.output ?? source?.outcomes[0]?.output ?? {};
  const hasPorts = target.form === undefined && target.id === to;
  const end = { node: target.entry, parameter: hasPorts ? port : undefined };
  const edges = linesOf(document, { node: from, ...output }, end);
  const replaced = [...drawing.portChips].filter(
    (edge) => edge.to === end.node && edge.parameter === end.parameter && edge.required === false,
  );
  return [removeEdges(replaced), ...drawCommands(edges), setLoose(target.id, false)];
}

/** The edge that only says that `to` comes after the line's outcome; none from a start without a node. */
export function orderingEdge(
  sketch: Sketch,
  { from, output }: Pick<Line, 'from' | 'output'>,
  to: NodeId,
) {
  const node = sketch.exitOf(from);
  const end = { node: to, parameter: undefined };
  return node === undefined ? undefined : edgeBetween(sketch.document, { node, ...output }, end);
}

/** Whether a new card without a line is grey. Otherwise it hangs on the start. */
export const beginsGrey = ({ drawing }: Sketch, kind: CardKind | undefined): boolean =>
  kind === 'wait' ? drawing.hasBlocks : kind !== 'function' && kind !== 'dag';

export const hasCode = ({ kind }: Card): boolean => kind === 'function' || kind === 'dag';

/** Among blocks, a port that has lost its value is amber, since it would otherwise take the caller's. */
function emptiedPortCommands(before: Sketch, { document }: Sketch): Command[] {
  const { edges, places, unfilled = [] } = document;
  const cards = before.drawing.hasBlocks ? [...before.drawing.cardById.values()] : [];
  const emptied = cards
    .filter((card) => hasCode(card) && places.has(card.node.id))
    .flatMap(({ node }) => {
      const into = before.document.edges.filter(({ to }) => to === node.id);
      return [...new Map(into.map((edge) => [edge.parameter, edge]))].flatMap(([port, edge]) => {
        if (port === undefined || hasDefault(node, port)) return [];
        if (edges.some(({ to, parameter }) => to === node.id && parameter === port)) return [];
        if (isUnfilled(document, node.id, port)) return [];
        // The chip of a line that was deleted by itself would bring that line back.
        const keepsChip = !places.has(edge.from) && chipOfEdge(edge) !== undefined;
        return { node: node.id, port, ...(keepsChip && { chip: edge }) };
      });
    });
  return emptied.length === 0 ? [] : [unfilledCommand([...unfilled, ...emptied])];
}

/**
 * The commands of an edit that takes the `lost` lines away, with what follows from that. A card that has
 * lost its last line is grey, since it would otherwise run immediately. Only in a DAG of functions, the end
 * of a plain line hangs on the start again.
 */
export function cutCommands(
  sketch: Sketch,
  commands: readonly Command[],
  lost: readonly Line[],
): Command[] {
  const cut = sketch.after(commands);
  const chips = lostChipCommands(sketch.drawing.portChips, cut.document);
  const after = cut.after(chips);
  const { lines } = after.drawing;
  const grey = lost
    .filter(
      ({ output, from }) =>
        sketch.drawing.hasBlocks ||
        output.when !== undefined ||
        sketch.card(from)?.isReached === false,
    )
    .filter(({ to }) => lines.every((line) => line.to !== to || line.edges.length === 0))
    .map(({ to }) => setLoose(to, true));
  const late = lost
    .filter(({ output }) => isTimeoutEdge(output))
    .flatMap(({ from }) => askLateCommands(after.document, from));
  return [...commands, ...chips, ...emptiedPortCommands(sketch, after), ...grey, ...late];
}

export function removeLineCommands(sketch: Sketch, keys: ReadonlySet<string>): readonly Command[] {
  const lost = sketch.drawing.lines.filter(({ key }) => keys.has(key));
  return cutCommands(sketch, [removeEdges(lost.flatMap(({ edges }) => edges))], lost);
}

/** Says that an outcome is meant to have no line. */
export const acceptCommands = (
  card: NodeId,
  { label }: Pick<Outcome, 'label'>,
): readonly Command[] => [{ type: 'set-intent', ...endIntent(card, label), isIntended: true }];
