/**
 * Hit testing for the end of a dragged link: a port, an output, a node, or the empty pane.
 */
import type { NodeId } from '@stormglass/core';
import { outputOfId } from '../../../base/document/outputs.ts';
import type { Aim } from '../drop.ts';
import { AFTER_PORT } from '../flow-model.ts';
import type { LinkEnd } from '../interaction-store.ts';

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

export function linkEndOf(
  node: string | null | undefined,
  handle: string | null | undefined,
  type: 'source' | 'target' | null,
): LinkEnd | undefined {
  if (typeof node !== 'string' || typeof handle !== 'string') return undefined;
  return type === 'source'
    ? { kind: 'result', node, ...outputOfId(handle) }
    : { kind: 'parameter', node, parameter: handle === AFTER_PORT ? undefined : handle };
}

/** This share of a row's width belongs to its port, however long the port's words are. */
const NAME_SHARE = 0.4;

function rowOf(element: Element | null, x: number): Aim['row'] {
  const row = element?.closest('[data-row]');
  if (row === null || row === undefined) return undefined;
  const { left, width } = row.getBoundingClientRect();
  return { port: row.getAttribute('data-row') ?? '', isAtName: x - left < NAME_SHARE * width };
}

/** An element with `data-port` or `data-output` stands for the handle of that id. */
export function aimOf(event: PointerLike): Aim | undefined {
  const [node, element] = [nodeUnder(event), elementUnder(event)];
  const endAt = (name: string, type: 'source' | 'target') =>
    linkEndOf(node, element?.closest(`[${name}]`)?.getAttribute(name), type);
  if (node === undefined) return undefined;
  const end = endAt('data-port', 'target') ?? endAt('data-output', 'source');
  return { node, end, row: rowOf(element, pointOf(event).x) };
}
