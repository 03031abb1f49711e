/** Joins the list of fields and secrets with the texts of a block's form that take them. */
import type { NodeId } from '@stormglass/core';
import { createContext, type DragEvent, use, useEffect, useRef, useState } from 'react';
import type { Chip, FieldPart } from '../../../base/document/templates.ts';

export type Offered =
  | { readonly node: NodeId; readonly path: readonly string[] }
  | Exclude<Chip, FieldPart>;

export type Insert = (chip: Chip) => void;

export interface Chips {
  /** `undefined` if the block cannot take it, which the form then says. */
  readonly chipOf: (offered: Offered) => Chip | undefined;
  /** The node of a field, for its tooltip. */
  readonly sourceOf: (port: string) => NodeId | undefined;
  /** Names the place at which a clicked entry goes. */
  readonly aim: (insert: Insert) => void;
  readonly dragged: Offered | undefined;
}

export const ChipContext = createContext<Chips | undefined>(undefined);

export function useChips(): Chips {
  const chips = use(ChipContext);
  if (chips === undefined) throw new Error('A text with chips stands in the form of a block.');
  return chips;
}

/**
 * Makes an element take chips.
 * @param insert gets the event of a drop, and none for a click
 */
export function useChipTarget(insert: (chip: Chip, drop?: DragEvent) => void) {
  const { chipOf, aim, dragged } = useChips();
  const [isOver, setOver] = useState(false);
  const latest = useRef(insert);
  useEffect(() => {
    latest.current = insert;
  });
  const hover = (event: DragEvent) => {
    if (dragged === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    setOver(true);
  };
  return {
    aim: () => aim((chip) => latest.current(chip)),
    props: {
      'data-takes': dragged && (isOver ? 'now' : 'here'),
      onDragEnter: hover,
      onDragOver: hover,
      onDragLeave: () => setOver(false),
      onDrop(event: DragEvent) {
        hover(event);
        setOver(false);
        const chip = dragged && chipOf(dragged);
        if (chip !== undefined) insert(chip, event);
      },
    },
  };
}
