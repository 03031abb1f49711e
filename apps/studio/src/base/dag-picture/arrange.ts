/**
 * Arranges a DAG in its room without shrinking any text. The nodes keep the order of their places, and move
 * as close together as the room demands. Pure.
 */
import { type DagEdge, must, type NodePlace } from '@stormglass/core';
import { NODE_WIDTH, nodeHeight } from '../graph/node-geometry.ts';
import type { Box } from '../ui/use-box.ts';

/**
 * `full` and `compact` nodes have rows below their name. The others have only a name and a time. A `row`
 * appears in a column, and has a block's whole sentence.
 */
export type NodeForm = 'full' | 'compact' | 'line' | 'stack' | 'row';

export const hasRows = (form: NodeForm): boolean => form === 'full' || form === 'compact';

/** A node or a note, at its place in the editor. */
export interface Item extends NodePlace {
  readonly id: string;
  /** Only a note has one. */
  readonly text?: string | undefined;
  /** Only a block has them: texts as wide as its sentence, and as the brief form of that. */
  readonly sentence?: readonly [whole: string, brief: string] | undefined;
}

export interface Placed extends NodePlace, Box {
  readonly id: string;
}

export interface Drawing {
  readonly items: readonly Item[];
  readonly edges: readonly DagEdge[];
  /** The pixels that a node needs below its name. */
  readonly rowsHeight: number;
  /** The text on an edge's line, if it has one. */
  readonly labelOf: (edge: DagEdge) => string | undefined;
}

/** All lengths are those before the zoom. The top left corner is at 0, 0. */
export interface Arrangement extends Box {
  readonly form: NodeForm;
  readonly zoom: number;
  readonly boxes: readonly Placed[];
}

/** An estimate in pixels, for Inter in half bold. */
export function textWidthOf(text: string, size: number): number {
  const count = (letters: RegExp) => text.match(letters)?.length ?? 0;
  const ems =
    0.6 * text.length -
    0.26 * count(/[fijlrtI .]/gu) +
    0.3 * count(/[mwMW]/gu) +
    0.1 * count(/[A-Z]/gu);
  return Math.ceil(ems * size);
}

interface Measures {
  /** The size of the name's type, and the pixels beside the name. */
  readonly type: number;
  readonly beside: number;
  readonly widthMin: number;
  readonly widthMax: number;
  /** The height with a name of one line, and what each further line adds. */
  readonly head: number;
  readonly line: number;
  readonly gap: Box;
}

/** `NodeCard.module.css` has the same measures. Largest first. */
const FORMS = [
  [
    'full',
    {
      type: 16,
      beside: 116,
      widthMin: 168,
      widthMax: 260,
      head: 44,
      line: 18,
      gap: { width: 48, height: 16 },
    },
  ],
  [
    'compact',
    {
      type: 14,
      beside: 80,
      widthMin: 144,
      widthMax: 220,
      head: 32,
      line: 16,
      gap: { width: 22, height: 14 },
    },
  ],
  [
    'line',
    {
      type: 13,
      beside: 88,
      widthMin: 0,
      widthMax: 200,
      head: 32,
      line: 15,
      gap: { width: 20, height: 12 },
    },
  ],
  [
    'stack',
    {
      type: 12,
      beside: 16,
      widthMin: 76,
      widthMax: 124,
      head: 42,
      line: 14,
      gap: { width: 16, height: 10 },
    },
  ],
] as const satisfies readonly (readonly [NodeForm, Measures])[];

/** A longer name ends in an ellipsis. */
const NAME_LINES_MAX = 3;
const NOTE = { width: 184, line: 17, length: 24, padding: 20 };
const LABEL_LENGTH_MAX = 18;

export const shortLabel = (text: string): string =>
  text.length > LABEL_LENGTH_MAX ? `${text.slice(0, LABEL_LENGTH_MAX - 1)}…` : text;

/** A name breaks between its words, and inside a word that is longer than a line. */
export function linesOf(name: string, room: number, type: number): number {
  let [lines, used] = [1, 0];
  for (const word of name.split(/(?<=[a-z_])(?=[A-Z\d])|(?<=[ _-])/u)) {
    const width = textWidthOf(word, type);
    if (used > 0 && used + width > room) [lines, used] = [lines + 1, 0];
    for (used += width; used > room; used -= room) lines += 1;
  }
  return Math.min(NAME_LINES_MAX, lines);
}

/** A sentence has smaller type than a name, an icon in more forms, and more room before it wraps. */
const SENTENCES: Partial<Record<NodeForm, Pick<Measures, 'type' | 'beside' | 'widthMax'>>> = {
  full: { type: 14, beside: 116, widthMax: 400 },
  compact: { type: 13, beside: 104, widthMax: 250 },
  line: { type: 13, beside: 116, widthMax: 230 },
  stack: { type: 12, beside: 16, widthMax: 132 },
};
const SENTENCE_LINE = 20;

function sizeOf(
  { id, text, sentence }: Item,
  form: NodeForm,
  given: Measures,
  rowsHeight: number,
): Box {
  if (text !== undefined) {
    const lines = text.split('\n').map(({ length }) => Math.ceil((length || 1) / NOTE.length));
    return {
      width: NOTE.width,
      height: lines.reduce((sum, count) => sum + count * NOTE.line, NOTE.padding),
    };
  }
  const measures = sentence ? { ...given, ...SENTENCES[form], line: SENTENCE_LINE } : given;
  const { type, beside, widthMin, widthMax, head, line } = measures;
  const name = sentence?.[hasRows(form) ? 0 : 1] ?? id;
  const wanted = textWidthOf(name, type) + beside;
  const lines = wanted > widthMax ? linesOf(name, widthMax - beside, type) : 1;
  return {
    width: Math.min(widthMax, Math.max(widthMin, wanted)),
    height: head + line * (lines - 1) + rowsHeight + (sentence && form === 'stack' ? 4 : 0),
  };
}

/** Returns the size of a node or a note in one of the forms that have a size of their own. */
export function sizeIn(form: Exclude<NodeForm, 'row'>, item: Item, rowsHeight: number): Box {
  const [, measures] = must(
    FORMS.find(([name]) => name === form),
    'a form of nodes',
  );
  return sizeOf(item, form, measures, hasRows(form) ? rowsHeight : 0);
}

/** The items that have one coordinate in the editor. They keep sharing their middle. */
interface Rank {
  readonly at: number;
  readonly members: readonly number[];
  /** Half the length of the longest member. */
  readonly reach: number;
  /** For each earlier rank, the least distance between the middles. */
  readonly distances: readonly number[];
}

/** @param gapOf the least gap between two items, the earlier first; `undefined` if they may overlap */
function ranksOf(
  coordinates: readonly number[],
  lengths: readonly number[],
  gapOf: (before: number, after: number) => number | undefined,
): readonly Rank[] {
  const groups = [...Map.groupBy(coordinates.keys(), (item) => coordinates[item] ?? 0)].toSorted(
    ([a], [b]) => a - b,
  );
  const half = (item: number) => (lengths[item] ?? 0) / 2;
  const distanceOf = (earlier: readonly number[], later: readonly number[]) => {
    let distance = 0;
    for (const a of earlier)
      for (const b of later)
        distance = Math.max(distance, half(a) + half(b) + (gapOf(a, b) ?? -Infinity));
    return distance;
  };
  return groups.map(([at, members], index) => ({
    at: at - (groups[0]?.[0] ?? 0),
    members,
    reach: Math.max(...members.map(half)),
    distances: groups.slice(0, index).map(([, earlier]) => distanceOf(earlier, members)),
  }));
}

/** The middles of the items, at their scaled places or as far on as their neighbours push them. */
function spread(ranks: readonly Rank[], scale: number) {
  const middles: number[] = [];
  const ofItems: number[] = [];
  let length = 0;
  for (const { at, members, reach, distances } of ranks) {
    const middle = distances.reduce(
      (least, distance, earlier) => Math.max(least, (middles[earlier] ?? 0) + distance),
      Math.max(reach, (middles[0] ?? 0) + at * scale),
    );
    middles.push(middle);
    for (const item of members) ofItems[item] = middle;
    length = Math.max(length, middle + reach);
  }
  return { middles: ofItems, length };
}

/** As wide as fits, but at most `scaleMax` times as in the editor. */
function fill(ranks: readonly Rank[], room: number, scaleMax: number) {
  let [low, high] = [0, scaleMax];
  for (let round = 0; round < 10; round += 1) {
    const scale = (low + high) / 2;
    if (spread(ranks, scale).length <= room) low = scale;
    else high = scale;
  }
  return spread(ranks, low);
}

function arrangeAs(form: NodeForm, measures: Measures, drawing: Drawing, room: Box) {
  const { items, edges, labelOf } = drawing;
  const { gap } = measures;
  const own = items.map((item) =>
    sizeOf(item, form, measures, hasRows(form) ? drawing.rowsHeight : 0),
  );
  // The nodes of a column are equally wide.
  const widest = new Map<number, number>();
  for (const [at, { x }] of items.entries())
    widest.set(x, Math.max(widest.get(x) ?? 0, own[at]?.width ?? 0));
  const sizes = items.map(({ x }, at) => ({
    width: widest.get(x) ?? 0,
    height: own[at]?.height ?? 0,
  }));
  const [xs, ys] = [items.map(({ x }) => x), items.map(({ y }) => y)];
  const apart = (values: readonly number[], a: number, b: number) =>
    Math.abs((values[a] ?? 0) - (values[b] ?? 0));
  const heights = sizes.map(({ height }) => height);
  const rows = ranksOf(ys, heights, (a, b) =>
    apart(xs, a, b) < NODE_WIDTH || apart(ys, a, b) >= nodeHeight(1) ? gap.height : undefined,
  );
  const down = fill(rows, room.height, 0.56);
  const lineLengths = new Map<string, number>();
  for (const edge of edges) {
    const [pair, label] = [`${edge.from} ${edge.to}`, hasRows(form) ? labelOf(edge) : undefined];
    const length = label === undefined ? gap.width : textWidthOf(label, 12) + 34;
    lineLengths.set(pair, Math.max(length, lineLengths.get(pair) ?? 0));
  }
  const sharesRow = (a: number, b: number) =>
    2 * apart(down.middles, a, b) + 1 < (heights[a] ?? 0) + (heights[b] ?? 0) + 2 * gap.height;
  const columns = ranksOf(
    xs,
    sizes.map(({ width }) => width),
    (a, b) =>
      lineLengths.get(`${items[a]?.id} ${items[b]?.id}`) ??
      (sharesRow(a, b) ? gap.width : undefined),
  );
  const across = fill(columns, room.width, 1.2);
  const boxes = items.map(({ id }, at) => {
    const { width, height } = must(sizes[at], 'a size for each item');
    const [x, y] = [(across.middles[at] ?? 0) - width / 2, (down.middles[at] ?? 0) - height / 2];
    return { id, x: Math.round(x), y: Math.round(y), width, height };
  });
  return { form, boxes, width: Math.floor(across.length), height: Math.floor(down.length) };
}

/** The pixels by which nodes with rows grow if there is room, the most first. */
const WIDENINGS = [48, 32, 16];

/** Wider nodes cut fewer values. Their lines get more room too. */
function widened(form: NodeForm, measures: Measures, drawing: Drawing, room: Box) {
  for (const more of hasRows(form) ? WIDENINGS : []) {
    const gap = { ...measures.gap, width: measures.gap.width + more / 2 };
    const wider = { ...measures, gap, widthMin: measures.widthMin + more };
    const arrangement = arrangeAs(form, wider, drawing, room);
    if (arrangement.width <= room.width && arrangement.height <= room.height) return arrangement;
  }
  return undefined;
}

/**
 * The height that the largest nodes need which fit the width. Full ones are not worth the lower floors'
 * room.
 */
export function heightWanted(drawing: Drawing, width: number): number {
  const tries = FORMS.slice(1).map(([form, measures]) =>
    arrangeAs(form, measures, drawing, { width, height: 0 }),
  );
  return must(tries.find((layout) => layout.width <= width) ?? tries.at(-1), 'a form of nodes')
    .height;
}

/**
 * The largest nodes that fit. If none do, those of which the most are in view.
 * @param zoomMax above 1, full nodes are enlarged as far as they fit
 */
export function arrange(drawing: Drawing, room: Box, zoomMax = 1): Arrangement {
  const tries = [
    ...[1.6, 1.4, 1.2]
      .filter((zoom) => zoom <= zoomMax)
      .map((zoom) => [zoom, ...FORMS[0]] as const),
    ...FORMS.map((form) => [1, ...form] as const),
  ];
  let best: { readonly share: number; readonly arrangement: Arrangement } | undefined;
  for (const [zoom, form, measures] of tries) {
    const [width, height] = [room.width / zoom, room.height / zoom];
    const arrangement = { ...arrangeAs(form, measures, drawing, { width, height }), zoom };
    const share = Math.min(1, width / arrangement.width) * Math.min(1, height / arrangement.height);
    if (share === 1)
      return { ...(widened(form, measures, drawing, { width, height }) ?? arrangement), zoom };
    if (best === undefined || share >= best.share) best = { share, arrangement };
  }
  return must(best, 'a form of nodes').arrangement;
}
