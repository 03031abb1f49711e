/**
 * Hit testing for the end of a dragged link: a port, an outcome, a card, or the empty pane.
 */
import type { NodeId } from '@stormglass/core';
import type { PointerTarget } from '../links.ts';

export type PointerLike = MouseEvent | TouchEvent;

/** The pointer's position in client coordinates. */
export function pointOf(event: PointerLike): { readonly x: number; readonly y: number } {
  const point = 'changedTouches' in event ? event.changedTouches[0] : event;
  return { x: point?.clientX ?? 0, y: point?.clientY ?? 0 };
}

function elementUnder(event: PointerLike): Element | null {
  // By the time of a click, the cover that awaits a double click may lie under the pointer.
  if (event.type === 'click' && event.target instanceof Element) return event.target;
  const { x, y } = pointOf(event);
  return document.elementFromPoint(x, y);
}

export const nodeUnder = (event: PointerLike): NodeId | undefined =>
  elementUnder(event)?.closest('.react-flow__node')?.getAttribute('data-id') ?? undefined;

export const isOverPane = (event: PointerLike): boolean =>
  elementUnder(event)?.classList.contains('react-flow__pane') === true;

/** An element with `data-port` stands for that port, or if that is empty for the card's way in. */
export function pointerTargetOf(event: PointerLike): PointerTarget | undefined {
  const [node, element] = [nodeUnder(event), elementUnder(event)];
  const valueOf = (name: string) => element?.closest(`[${name}]`)?.getAttribute(name) ?? undefined;
  return node === undefined
    ? undefined
    : {
        node,
        port: valueOf('data-port'),
        isOnDot: valueOf('data-dot') !== undefined,
        outcome: valueOf('data-output'),
      };
}
