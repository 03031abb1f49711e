/** Arranges a DAG with blocks downward in its room, in the editor's rows and order. Pure. */
import { must } from '@stormglass/core';
import { downwardLayout, type Spacing } from '../graph/downward-layout.ts';
import { middleOf, pathOf } from '../graph/route-path.ts';
import { isCard, type Rows } from '../graph/rows.ts';
import type { Box } from '../ui/use-box.ts';
import {
  type Arrangement,
  type Drawing,
  linesOf,
  type NodeForm,
  sizeIn,
  textWidthOf,
} from './arrange.ts';
import { labelBoxOf } from './label-places.ts';
import type { WirePath } from './wire-paths.ts';

/** A line of the drawing, as an edge between shown nodes. */
export interface ShownLine extends Pick<WirePath, 'edge' | 'index' | 'isOnlyAfter'> {
  /** The label of its outcome. Empty if it has none. */
  readonly label: string;
}

/** The rows of a DAG, with the shown node of each card and the shown edge of each line. */
export interface ShownRows {
  readonly rows: Rows;
  readonly nodeOf: ReadonlyMap<string, string>;
  readonly lines: ReadonlyMap<string, ShownLine>;
}

export interface WiredArrangement extends Arrangement {
  readonly wires: readonly WirePath[];
}

/** `NodeCard.module.css` has the same measures. `beside` is for the icon, the mark and the time. */
const ROW = { type: 14, beside: 148, widthMin: 264, widthMax: 460, height: 42, line: 20 };
const NOTE_GAP = 16;

const SPACING: Spacing = {
  rail: 22,
  card: 14,
  lane: 12,
  label: 16,
  below: { plain: 6, labelled: 26, end: 0 },
  arrow: 16,
  channel: 10,
  grid: 1,
};

/** @param width in the form `row`, the greatest width of a node */
function arrangeAs(form: NodeForm, drawing: Drawing, shown: ShownRows, width?: number) {
  const { rows, nodeOf, lines } = shown;
  const items = new Map(drawing.items.map((item) => [item.id, item]));
  const itemOf = (card: string) => must(items.get(nodeOf.get(card) ?? card), 'a shown node');
  const ownSizeOf = (card: string): Box => {
    const item = itemOf(card);
    if (form !== 'row') return sizeIn(form, item, drawing.rowsHeight);
    const text = item.sentence?.[0] ?? item.id;
    const wanted = textWidthOf(text, ROW.type) + ROW.beside;
    const own = Math.max(ROW.widthMin, Math.min(wanted, width ?? ROW.widthMax));
    const lineCount = wanted > own ? linesOf(text, own - ROW.beside, ROW.type) : 1;
    return { width: own, height: ROW.height + ROW.line * (lineCount - 1) };
  };
  const widest = Math.max(
    ...rows.rows
      .flat()
      .filter(isCard)
      .map((card) => ownSizeOf(card).width),
  );
  const sizeOf = (card: string) => ({
    width: widest,
    height: ownSizeOf(card).height,
    outcomes: (rows.branches.get(card) ?? []).flat().map(({ key, outcome }) => {
      const { label = '' } = lines.get(key) ?? {};
      return {
        id: outcome,
        labelWidth: label === '' ? 0 : labelBoxOf(label, { x: 0, y: 0 }).width,
      };
    }),
  });
  const layout = downwardLayout(rows, sizeOf, SPACING);
  const wires = [...rows.branches].flatMap(([card, branches]) =>
    branches.flatMap((branch) =>
      branch.map(({ key, outcome }, at): WirePath => {
        const { label, ...line } = must(lines.get(key), 'an edge for each line');
        const route = must(layout.routes.get(key), 'a route for each line');
        const exit = layout.exits.get(card)?.find((candidate) => candidate.outcome === outcome);
        const [middle, end] = [middleOf(route), must(route.at(-1), 'the end of a route')];
        const place = label === '' || at > 0 ? undefined : exit?.stem.at(-1);
        const outcomeLabel = place && { text: label, place };
        return {
          ...line,
          path: pathOf(route),
          end,
          endsDown: true,
          middle,
          points: [middle],
          outcomeLabel,
        };
      }),
    ),
  );
  const boxes = [...layout.boxes].map(([card, box]) => ({ ...box, id: itemOf(card).id }));
  let y = 0;
  const notes = drawing.items
    .filter(({ text }) => text !== undefined)
    .map((note) => {
      const box = { id: note.id, x: layout.width + NOTE_GAP, y, ...sizeIn('line', note, 0) };
      y += box.height + NOTE_GAP;
      return box;
    });
  return {
    ...{ form, zoom: 1, boxes: [...boxes, ...notes], widest },
    wires: wires.toSorted((a, b) => a.index - b.index),
    width: Math.max(layout.width, ...notes.map((note) => note.x + note.width)),
    height: Math.max(layout.height, y - NOTE_GAP),
  };
}

/** Whole sentences, in nodes as wide as the room allows. */
function arrangeAsRows(drawing: Drawing, shown: ShownRows, room: number) {
  let arranged = arrangeAs('row', drawing, shown);
  while (arranged.width > room && arranged.widest > ROW.widthMin)
    arranged = arrangeAs('row', drawing, shown, Math.max(ROW.widthMin, arranged.widest - 16));
  return arranged;
}

/**
 * Returns the arrangements that fit the width, with the largest nodes first. If none does, it returns the
 * narrowest.
 * @param prefersRows the rows below a node's name matter more than its whole sentence
 */
export function downwardArrangementsOf(
  drawing: Drawing,
  shown: ShownRows,
  room: number,
  prefersRows: boolean,
): readonly WiredArrangement[] {
  const formsOf = (rows: ShownRows) => [
    ...(prefersRows ? [arrangeAs('compact', drawing, rows)] : []),
    arrangeAsRows(drawing, rows, room),
    arrangeAs('line', drawing, rows),
    arrangeAs('stack', drawing, rows),
  ];
  const fits = ({ width }: Box) => width <= room;
  const own = formsOf(shown);
  if (own.some(fits)) return own.filter(fits);
  // A phone has no room for columns side by side.
  const uncut = formsOf({ ...shown, rows: { ...shown.rows, cuts: [] } });
  return uncut.some(fits) ? uncut.filter(fits) : uncut.slice(-1);
}
