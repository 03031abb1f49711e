/**
 * The view while the workbench leaves only a strip of the canvas. Fitted into that, nothing could be read,
 * so the strip shows the row of the node. Afterwards the earlier view comes back, or a fitted one if that
 * would leave out nodes.
 */
import type { NodeId } from '@stormglass/core';
import { useReactFlow } from '@xyflow/react';
import { useEffect, useEffectEvent, useLayoutEffect } from 'react';
import { useStore } from 'zustand';
import { sceneStore } from './scene-store.ts';
import { canvasElement, isViewFitted, keepFitted, refitWithRoom } from './viewport.ts';

/** The lowest zoom at which nodes show all their details. */
const STRIP_ZOOM = 0.72;
/** Pixels left free at the top. */
const BAND = 12;
const MARGIN = 24;
/** The room at the right for the last node's plus and the canvas's controls. */
const RIGHT_MARGIN = 320;

export function useStripView(node: NodeId | undefined): void {
  const flow = useReactFlow();
  const hasNode = node !== undefined;
  const leave = useEffectEvent(() => {
    const [viewport, wasFitted] = [flow.getViewport(), isViewFitted()];
    keepFitted(false);
    return () => {
      if (hasNode) void flow.setViewport(viewport);
      keepFitted(wasFitted);
      refitWithRoom();
    };
  });
  useLayoutEffect(() => leave(), []);

  const show = useEffectEvent(({ width, height }: DOMRectReadOnly) => {
    const shown = node === undefined ? undefined : flow.getNode(node);
    if (shown === undefined || height === 0) return;
    const zoom = STRIP_ZOOM;
    const all = flow.getNodesBounds(flow.getNodes());
    const spare = width - all.width * zoom;
    const centred = width / 2 - (shown.position.x + (shown.measured?.width ?? 0) / 2) * zoom;
    const atLeft = MARGIN - all.x * zoom;
    const atRight = atLeft + spare - MARGIN - Math.min(RIGHT_MARGIN, width / 3);
    const x =
      atRight > atLeft
        ? Math.min(atRight, spare / 2 - all.x * zoom)
        : Math.min(atLeft, Math.max(atRight, centred));
    const fits = all.height * zoom < height - BAND;
    const row = fits ? all : { y: shown.position.y, height: shown.measured?.height ?? 0 };
    const top = BAND + Math.max(0, (height - BAND - row.height * zoom) / 2);
    const y = fits ? top - row.y * zoom : Math.min(top - row.y * zoom, BAND - all.y * zoom);
    void flow.setViewport({ x, y, zoom });
  });
  // A function that is added while the workbench is open becomes its node, and the layout may move that.
  const place = useStore(sceneStore, ({ scene }) => {
    const { x, y } = scene.byId.get(node ?? '') ?? {};
    return `${x} ${y}`;
  });
  useEffect(() => {
    const canvas = canvasElement();
    if (canvas === null) return undefined;
    const observer = new ResizeObserver(() => show(canvas.getBoundingClientRect()));
    observer.observe(canvas);
    return () => observer.disconnect();
  }, [node, place]);
}
