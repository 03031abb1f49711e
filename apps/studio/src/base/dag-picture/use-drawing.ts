/** A DAG's nodes and notes with their places: its own, or tidy ones if a node has none. */
import type { DagEdge, NodePlace, Note } from '@stormglass/core';
import { useEffect, useMemo, useState } from 'react';
import { drawingOf } from '../blocks/drawing.ts';
import { rightwardRequestOf } from '../graph/automatic-places.ts';
import { keepApart } from '../graph/keep-apart.ts';
import { NODE_WIDTH, nodeHeight } from '../graph/node-geometry.ts';
import type { tidyLayout } from '../graph/tidy-layout.ts';
import { outputKindOf, shortExpression } from '../text/conditions.ts';
import { waitOutcomeOf } from '../text/wait-outcomes.ts';
import { type Drawing, shortLabel } from './arrange.ts';
import { filledText, type Part } from '../blocks/parts.ts';
import type { BlockSentence, Program } from '../blocks/sentence.ts';
import { storedFormOf } from '../document/forms.ts';
import { blockOutcomeOf } from '../blocks/outcomes.ts';

export interface ShownDag extends Program {
  readonly layout?: Readonly<Record<string, NodePlace>> | undefined;
  readonly notes?: readonly Note[] | undefined;
}

/** The shapes that a tidy layout fills. Shown nodes are flatter than the editor's, so these are tall. */
const SHAPES = { wide: { width: 720, height: 640 }, narrow: { width: 280, height: 640 } };

function labelOf({ nodes, edges }: ShownDag, edge: DagEdge): string | undefined {
  if (edge.when === undefined) return edge.required === true ? 'required' : undefined;
  const wait = nodes.find((node) => node.id === edge.from && node.wait !== undefined);
  const whens = wait && edges.flatMap(({ from, when }) => (from === edge.from && when) || []);
  const { block } = storedFormOf(nodes.find(({ id }) => id === edge.from)) ?? {};
  const answer = waitOutcomeOf(wait, edge.when, whens ?? [])?.label ?? blockOutcomeOf(block, edge);
  const text =
    outputKindOf(edge) === 'error' ? 'on error' : (answer ?? shortExpression(edge.when.trim()));
  return shortLabel(text);
}

/** More nodes are easier to read in straight rows than centred on their neighbours. */
const LOOSE_NODES_MAX = 15;
const ROW = nodeHeight(1) + 36;

type Places = ReadonlyMap<string, NodePlace>;

/** Closes the gaps in each column. A layout that is wrapped into rows has none. */
function packed(places: Places, edges: readonly DagEdge[]): Places {
  const xOf = (id: string) => places.get(id)?.x ?? 0;
  if (places.size <= LOOSE_NODES_MAX || edges.some(({ from, to }) => xOf(to) <= xOf(from)))
    return places;
  const columns = Map.groupBy(
    [...places].toSorted(([, a], [, b]) => a.y - b.y),
    ([, { x }]) => x,
  );
  return new Map(
    columns
      .values()
      .flatMap((column) =>
        column.map(([id, { x }], row) => [id, { x, y: (row - column.length / 2) * ROW }] as const),
      ),
  );
}

/** Without the layout's code: one node below the other. */
const inColumn: typeof tidyLayout = ({ nodes }) =>
  nodes.map(({ id, height }, at) => [id, { x: 0, y: at * height }]);

/** A text that is as wide as the parts: each sign of code is as wide as a `0`, and a chip has its padding. */
const measuringTextOf = (parts: readonly Part[]): string =>
  parts
    .map((part) => {
      const filled = filledText(part);
      if (part.kind === 'words' || part.kind === 'verb') return part.text;
      if (filled === undefined && part.kind !== 'code') return `00${part.text}0`;
      return (filled === undefined ? part.text : `${filled}0`).replaceAll(/\S/gu, '0');
    })
    .join('');

/**
 * `undefined` while the layout's code loads, which only a DAG of functions without places needs.
 * @param hasRows the DAG runs downward, in rows that need no places
 */
export function useDrawing(
  dag: ShownDag,
  rowsHeight: number,
  isNarrow: boolean,
  sentences: ReadonlyMap<string, BlockSentence | undefined>,
  hasRows: boolean,
): Drawing | undefined {
  const { nodes, edges, layout = {}, notes = [] } = dag;
  const isPlaced =
    hasRows || nodes.length === 1 || nodes.every(({ id }) => Object.hasOwn(layout, id));
  const [tidy, setTidy] = useState<typeof tidyLayout>();
  useEffect(() => {
    if (isPlaced) return;
    import('../graph/tidy-layout.ts').then(
      (module) => setTidy(() => module.tidyLayout),
      () => setTidy(() => inColumn),
    );
  }, [isPlaced]);
  const shape = isPlaced ? undefined : SHAPES[isNarrow ? 'narrow' : 'wide'];
  const textsOf = (id: string) => {
    const sentence = sentences.get(id);
    return (
      sentence && ([measuringTextOf(sentence.parts), measuringTextOf(sentence.brief)] as const)
    );
  };
  // The reader's view holds for as long as the drawing keeps its identity.
  const widths = nodes.map(({ id }) => textsOf(id)).join();
  return useMemo(() => {
    const sized = nodes.map(({ id }) => ({ id, height: nodeHeight(1) }));
    const places = shape
      ? tidy?.({ ...rightwardRequestOf(drawingOf(dag), edges), shape })
      : Object.entries(layout);
    if (places === undefined) return undefined;
    const byId = shape ? packed(new Map(places), edges) : new Map(places);
    const items = [
      ...sized.map((node) => ({
        ...node,
        x: 0,
        y: 0,
        ...byId.get(node.id),
        sentence: textsOf(node.id),
      })),
      ...notes.map(({ id, text, x, y }, at) => ({
        ...{ id: `note ${id}`, text, height: 1 },
        ...(shape ? { x: at * NODE_WIDTH, y: -nodeHeight(1) } : { x, y }),
      })),
    ];
    const apart = keepApart(items);
    const moved = items.map((item) => ({ ...item, ...apart.get(item.id) }));
    return { items: moved, edges, rowsHeight, labelOf: (edge) => labelOf(dag, edge) };
    // eslint-disable-next-line react/exhaustive-deps -- the defaults of a DAG's parts are new in each render
  }, [dag, rowsHeight, shape, tidy, widths]);
}
