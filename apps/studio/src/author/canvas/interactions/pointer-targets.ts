/**
 * Hit testing for the end of a dragged link: a port, a node, or the empty pane.
 */
import type { DagEdge, NodeId } from '@stormglass/core';
import { outputOfId } from '../../../base/document/outputs.ts';
import { AFTER_PORT } from '../flow-model.ts';
import type { LinkEnd } from '../interaction-store.ts';
import { linkEdge } from '../link-edge.ts';

export type PointerLike = MouseEvent | TouchEvent;

/** The pointer's position in client coordinates. */
export function pointOf(event: PointerLike): { readonly x: number; readonly y: number } {
  const point = 'changedTouches' in event ? event.changedTouches[0] : event;
  return { x: point?.clientX ?? 0, y: point?.clientY ?? 0 };
}

function elementUnder(event: PointerLike): Element | null {
  const { x, y } = pointOf(event);
  return document.elementFromPoint(x, y);
}

export const nodeUnder = (event: PointerLike): NodeId | undefined =>
  elementUnder(event)?.closest('.react-flow__node')?.getAttribute('data-id') ?? undefined;

export const isOverTitle = (event: PointerLike): boolean =>
  elementUnder(event)?.matches('[data-title], [data-title] *') === true;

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

export function portUnder(event: PointerLike): LinkEnd | undefined {
  const handle = elementUnder(event)?.closest('.react-flow__handle');
  const type = handle?.classList.contains('source') === true ? 'source' : 'target';
  return linkEndOf(
    handle?.getAttribute('data-nodeid'),
    handle?.getAttribute('data-handleid'),
    type,
  );
}

/** The edge between a result and a parameter, whichever came first; two of a kind make none. */
export function edgeBetween(
  first: LinkEnd | undefined,
  second: LinkEnd | undefined,
): DagEdge | undefined {
  if (first?.kind === 'result' && second?.kind === 'parameter') return linkEdge(first, second);
  if (first?.kind === 'parameter' && second?.kind === 'result') return linkEdge(second, first);
  return undefined;
}
