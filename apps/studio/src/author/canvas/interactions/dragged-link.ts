/** Drawing a link with the pointer, be it new or the end of a line. The drop decides what it makes. */
import type { NodePlace } from '@stormglass/core';
import { useReactFlow } from '@xyflow/react';
import type { MouseEvent as ReactMouseEvent, PointerEvent as ReactPointerEvent } from 'react';
import { createStore } from 'zustand';
import { type Backend, useBackend } from '../../../base/backend/backend.ts';
import type { Line } from '../../../base/blocks/drawing.ts';
import { NODE_WIDTH } from '../../../base/graph/node-geometry.ts';
import { removeLineCommands } from '../../drawing/line-edits.ts';
import { getSketch } from '../../drawing/use-drawing.ts';
import { MEASURES } from '../measure/card-geometry.ts';
import { drawLink } from '../gestures.ts';
import {
  clearRefusal,
  type Destination,
  interact,
  interactionStore,
  letRefusalFade,
  type LinkEnd,
  showRefusal,
  stopInteraction,
} from '../interaction-store.ts';
import { type Link, linkOf, linkText, checkLink } from '../links.ts';
import { getScene } from '../scene-store.ts';
import { canvasElement } from '../viewport.ts';
import { pointerTargetOf, isOverPane, type PointerLike, pointOf } from './pointer-targets.ts';

interface DraggedLink {
  /** The pointer, in canvas pixels. */
  readonly point?: NodePlace;
  /** The link that a drop would draw, with the card under the pointer and the sentence that it shows. */
  readonly hint?: (Link & { readonly node: string; readonly text: string }) | undefined;
}

export const linkStore = createStore<DraggedLink>(() => ({}));

/** A press that moves less than this is a click. */
const DRAG_MIN = 4;

/** Where the pointer is, in pixels from the corner of the canvas region. */
export function pointInCanvas(event: PointerLike): NodePlace {
  const bounds = canvasElement()?.getBoundingClientRect();
  const { x, y } = pointOf(event);
  return { x: x - (bounds?.left ?? 0), y: y - (bounds?.top ?? 0) };
}

/** `undefined` beside all cards, and on the link's own card unless it is on a port there. */
function dropAt(backend: Backend, event: PointerLike, from: LinkEnd) {
  const pointerTarget = pointerTargetOf(event);
  const isOnEnd =
    from.kind === 'result' ? Boolean(pointerTarget?.port) : pointerTarget?.outcome !== undefined;
  if (pointerTarget === undefined || (pointerTarget.node === from.node && !isOnEnd))
    return undefined;
  const [{ movedLine }, now] = [interactionStore.getState(), getSketch(backend)];
  const sketch =
    movedLine === undefined ? now : now.after(removeLineCommands(now, new Set([movedLine])));
  const link = linkOf(sketch, from, pointerTarget);
  return {
    ...link,
    node: pointerTarget.node,
    text: linkText(sketch, link),
    refusal: checkLink(sketch, link),
  };
}

/** @param point where it ends on the canvas. On the empty pane, quick add then opens */
export function endLink(
  backend: Backend,
  event: PointerLike,
  link: LinkEnd,
  point?: NodePlace,
): void {
  const { movedLine } = interactionStore.getState();
  const drop = dropAt(backend, event, link);
  stopInteraction();
  clearRefusal();
  if (drop?.refusal !== undefined) {
    showRefusal({ ...drop.refusal, ...pointInCanvas(event) });
    letRefusalFade();
  } else if (drop !== undefined) drawLink(backend, drop.source, drop.target, movedLine);
  else if (movedLine === undefined && point !== undefined && isOverPane(event)) {
    const left = link.kind === 'parameter' ? NODE_WIDTH : getScene().isStacked ? MEASURES.rail : 0;
    const place = { x: point.x - left, y: point.y - (getScene().isStacked ? 0 : MEASURES.title) };
    interact({ kind: 'adding', anchor: pointInCanvas(event), to: { link, place } });
  }
}

const swallow = (event: Event): void => event.stopPropagation();

/** Returns the handler of a press that may begin a link, or move the other end of the line `moved`. */
export function usePressLink(): (event: ReactPointerEvent, from: LinkEnd, moved?: Line) => void {
  const backend = useBackend();
  const { screenToFlowPosition } = useReactFlow();
  return ({ button, clientX, clientY }, from, moved) => {
    if (button !== 0) return;
    const listening = new AbortController();
    const options = { signal: listening.signal, capture: true };
    const onCanvas = (event: MouseEvent) =>
      screenToFlowPosition(pointOf(event), { snapToGrid: false });
    const isOn = () => interactionStore.getState().interaction.kind === 'dragging-link';
    let hasMoved = false;
    function move(event: PointerEvent): void {
      if (!hasMoved && Math.hypot(event.clientX - clientX, event.clientY - clientY) < DRAG_MIN)
        return;
      if (!hasMoved)
        interactionStore.setState({
          interaction: { kind: 'dragging-link', from },
          movedLine: moved?.key,
        });
      hasMoved = true;
      // Esc may have ended it.
      const drop = isOn() ? dropAt(backend, event, from) : undefined;
      if (drop?.refusal === undefined) clearRefusal();
      else showRefusal({ ...drop.refusal, ...pointInCanvas(event) });
      linkStore.setState({
        point: onCanvas(event),
        hint: drop?.refusal === undefined ? drop : undefined,
      });
    }
    function release(event: PointerEvent): void {
      listening.abort();
      if (!hasMoved) return;
      addEventListener('click', swallow, true);
      setTimeout(() => removeEventListener('click', swallow, true));
      if (isOn() && event.type === 'pointerup') endLink(backend, event, from, onCanvas(event));
      else if (isOn()) stopInteraction();
      linkStore.setState({}, true);
      interactionStore.setState({ movedLine: undefined });
    }
    addEventListener('pointermove', move, options);
    addEventListener('pointerup', release, options);
    addEventListener('pointercancel', release, options);
  };
}

/** Opens quick add beside the button that was pressed. */
export function addFrom(event: ReactMouseEvent, to: Destination): void {
  // React Flow would select the card, whose panel would move the canvas.
  event.stopPropagation();
  const [{ right, top }, corner] = [
    event.currentTarget.getBoundingClientRect(),
    canvasElement()?.getBoundingClientRect(),
  ];
  interact({
    kind: 'adding',
    to,
    anchor: { x: right + 8 - (corner?.left ?? 0), y: top - 8 - (corner?.top ?? 0) },
  });
}

/** The end that stays while the line's head is dragged. */
export const startOf = ({ from, output }: Line): LinkEnd => ({
  ...output,
  kind: 'result',
  node: from,
});
