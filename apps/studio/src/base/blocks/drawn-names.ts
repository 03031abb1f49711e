/** A *For each* is stored as three nodes, but its author drew one box. So texts name only that box. */
import type { EventRecord } from '@stormglass/contract';
import { createContext, use, useMemo } from 'react';
import { stemOf } from '../document/block-functions.ts';
import { FORM_FUNCTIONS, storedFormOf } from '../document/forms.ts';
import { type Card, drawingOf } from './drawing.ts';
import { itemOf } from './item-runs.ts';
import type { Program } from './program.ts';

export const boxesOf = (program: Program): readonly Card[] =>
  program.nodes.some((node) => storedFormOf(node)?.block === 'count')
    ? drawingOf(program).cards.filter(({ kind }) => kind === 'each')
    : [];

/** The server's message names a setting that the panel of a box calls differently. */
export const withoutEachKey = (text: string): string =>
  text.replace(/ has "eachKey": ("[^"]*"), but /u, ' tells its items apart by $1, but ');

type DrawnText = (text: string) => string;

const unchanged: DrawnText = (text) => text;

/** @param records those of the run, by whose data an item is named */
function drawnTextOf(program: Program | undefined, records: readonly EventRecord[]): DrawnText {
  const boxes = program === undefined ? [] : boxesOf(program);
  if (boxes.length === 0) return unchanged;
  const started = new Map(
    records.flatMap((record) =>
      record.kind === 'function.started' ? [[record.node, record.arguments]] : [],
    ),
  );
  function nameOf(path: string, node: string, index: string | undefined): string {
    // The cause of a restart names the function of the blocks in a box.
    if (stemOf(path) === FORM_FUNCTIONS.row) return 'a For each';
    const box = boxes.find(({ nodes }) => nodes.includes(node));
    if (box === undefined || node === box.id) return path;
    if (node === box.entry) return `${box.id}’s list`;
    if (index === undefined) return box.id;
    const { label } = itemOf(box, started.get(path)?.[box.node.each ?? ''], Number(index));
    return `${label} of ${box.id}`;
  }
  return (text) => withoutEachKey(text).replaceAll(/([\w-]+)(?:\[(\d+)\])?/gu, nameOf);
}

/** The value for {@link DrawnTextContext}. */
export const useDrawnTextOf = (
  program: Program | undefined,
  records: readonly EventRecord[] | undefined,
): DrawnText => useMemo(() => drawnTextOf(program, records ?? []), [program, records]);

export const DrawnTextContext = createContext(unchanged);

/** The function that replaces the names of a box's nodes in a text about the screen's run. */
export const useDrawnText = (): DrawnText => use(DrawnTextContext);

export const Drawn = ({ children }: { readonly children: string }): string =>
  useDrawnText()(children);
