/**
 * The canvas viewport: fitting nodes into view, revealing a node, and the level of detail at each zoom.
 */
import type { NodeId, NodePlace } from '@stormglass/core';
import { type Rect, useReactFlow, type Viewport } from '@xyflow/react';
import {
  type RefObject,
  useCallback,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useState,
} from 'react';
import { createStore, useStore } from 'zustand';
import { motionMs } from '../../base/design/motion.ts';
import { selectionStore } from '../../base/document/selection-store.ts';
import { clearRefusal } from './interaction-store.ts';
import { noteBoxOf } from './note-geometry.ts';
import { MEASURES, pillWidth } from './measure/card-geometry.ts';
import type { Placed, Scene } from './scene.ts';
import { draggedStore, getScene } from './scene-store.ts';

/** Pixels left free around the cards. The lower margin has room for a plus and the zoom's controls. */
const MARGIN = { x: 24, top: 20, bottom: 56 };
/** The zoom's controls reach this far into the room, from its right. */
const CONTROLS_WIDTH = 190;
export const MIN_ZOOM = 0.1;

interface Size {
  readonly width: number;
  readonly height: number;
}

/** The room of the labels below a card, which may reach beyond all cards. */
const labelBoxesOf = ({ x, y, geometry }: Placed): Rect[] =>
  (geometry?.exits ?? [])
    .filter(({ side, outcome }) => side === 'bottom' && outcome.label !== '')
    .map((exit) => {
      const width = pillWidth(exit.outcome);
      const left = exit.hasLine ? width / 2 : MEASURES.rail;
      return { x: x + exit.x - left, y: y + exit.y, width, height: MEASURES.pill };
    });

/** The box around the cards in `only`, or around all cards and notes. */
export function boundsOf({ cards, input }: Scene, only: ReadonlySet<NodeId> = new Set()): Rect {
  const chosen = cards.filter(({ id }) => only.has(id));
  const notes = (input.sketch.document.notes ?? []).map(noteBoxOf);
  const boxes = chosen.length > 0 ? chosen : [...cards, ...cards.flatMap(labelBoxesOf), ...notes];
  const [x, y] = [Math.min(...boxes.map((box) => box.x)), Math.min(...boxes.map((box) => box.y))];
  return {
    ...{ x, y, width: Math.max(...boxes.map((box) => box.x + box.width)) - x },
    height: Math.max(...boxes.map((box) => box.y + box.height)) - y,
  };
}

/** Blocks begin at the top, from where they grow. */
export function fittedViewport(
  scene: Scene,
  size: Size,
  only?: ReadonlySet<NodeId>,
  zoomMin = MIN_ZOOM,
): Viewport {
  if (size.width === 0 || size.height === 0) return { x: 0, y: 0, zoom: 1 };
  const { x, y, width, height } = boundsOf(scene, only);
  const room = {
    width: size.width - 2 * MARGIN.x,
    height: size.height - MARGIN.top - MARGIN.bottom,
  };
  const zoom = Math.max(zoomMin, Math.min(1, room.width / width, room.height / height));
  const free = { x: room.width - width * zoom, y: room.height - height * zoom };
  const above =
    scene.isStacked && (only?.size ?? 0) === 0 ? Math.min(free.y / 2, MARGIN.top) : free.y / 2;
  // At `zoomMin` the cards may continue below the room, and then stand to the left of the controls.
  const left = free.y < -1 ? Math.min(free.x / 2, free.x - CONTROLS_WIDTH) : free.x / 2;
  return {
    x: Math.round(MARGIN.x + Math.max(0, left) - x * zoom),
    y: Math.round(MARGIN.top + Math.max(0, above) - y * zoom),
    zoom,
  };
}

/** While `isFitted`, the view is refitted on every resize. Panning, zooming or dragging ends that. */
const fittedStore = createStore<{ readonly isFitted: boolean }>(() => ({ isFitted: false }));

export const useIsFitted = (): boolean => useStore(fittedStore, ({ isFitted }) => isFitted);

export const keepFitted = (isFitted: boolean): void => fittedStore.setState({ isFitted });
export const isViewFitted = (): boolean => fittedStore.getState().isFitted;

/**
 * The level of detail at which nodes are drawn.
 */
export type Detail = 'near' | 'far' | 'farther' | 'farthest';

/** Far out, a node is a block in the colour of its outcome. */
export const isBlock = (detail: Detail): boolean => detail.startsWith('farthe');

/** Below this zoom, a card leaves out the example and its lesser words. */
const FAR_ZOOM = 0.7;
/** Below this zoom, a node has no value. */
const FARTHER_ZOOM = 0.4;
/** Below this zoom, only its mark stays. */
const FARTHEST_ZOOM = 0.34;

function detailAt(zoom: number): Detail {
  if (zoom < FARTHEST_ZOOM) return 'farthest';
  if (zoom < FARTHER_ZOOM) return 'farther';
  return zoom < FAR_ZOOM ? 'far' : 'near';
}

/** `--zoom` is quantised, so that a zoom gesture does not lay out every node on every frame. */
const STEPS = 50;
/** Below this zoom a sentence has no chips, and a name needs the room of the ports. */
const CRAMPED_ZOOM = 0.54;
/** Below this zoom a legible name no longer fits into its node, and is left out. */
const PRINT_ZOOM_MIN = 0.2;

const printZoomOf = (zoom: number): number =>
  Math.floor(Math.min(1, Math.max(PRINT_ZOOM_MIN, zoom)) * STEPS) / STEPS;

/** The least size of type in canvas pixels, in whole ones so that few steps of a zoom change it. */
export const leastPrintAt = (zoom: number): number => Math.ceil(12 / printZoomOf(zoom));

export const isCramped = (zoom: number): boolean => zoom < CRAMPED_ZOOM;
export const isFarther = (zoom: number): boolean => zoom < FARTHER_ZOOM;
export const isFar = (zoom: number): boolean => zoom < FAR_ZOOM;

/** The size of a node's value in canvas pixels, as the style sheets compute it from `--zoom`. */
export const printAt = (zoom: number): number =>
  Math.max(13, Math.ceil(12 / printZoomOf(Math.max(FARTHER_ZOOM, zoom))));

function setPrintZoom(element: HTMLElement | null, zoom: number): void {
  const text = String(printZoomOf(zoom));
  element?.toggleAttribute('data-cramped', zoom < CRAMPED_ZOOM);
  element?.toggleAttribute('data-nameless', zoom < PRINT_ZOOM_MIN);
  if (element === null || element.style.getPropertyValue('--zoom') === text) return;
  element.style.setProperty('--zoom', text);
}

const MOVE_MS = 160;
/** A lower canvas is the strip above a workbench, which has a view of its own. */
const STRIP_HEIGHT = 240;

export const canvasElement = (): Element | null => document.querySelector('[data-canvas]');

/** Returns a function that fits the cards in `only` into view, or all of them if it has none. */
export function useFit(): (only?: ReadonlySet<NodeId>) => void {
  const { setViewport } = useReactFlow();
  return useCallback(
    (only: ReadonlySet<NodeId> = new Set()) => {
      const canvas = canvasElement()?.getBoundingClientRect();
      if (canvas === undefined) return;
      void setViewport(fittedViewport(getScene(), canvas, only), { duration: motionMs(MOVE_MS) });
      keepFitted(only.size === 0);
    },
    [setViewport],
  );
}

/** The initial viewport; `undefined` until the canvas is measured. */
export function useStartViewport(
  region: RefObject<HTMLElement | null>,
  scene: Scene,
): Viewport | undefined {
  const [viewport, setViewport] = useState<Viewport>();
  const [first] = useState(scene);
  useLayoutEffect(() => {
    const { current } = region;
    if (current === null) return;
    keepFitted(true);
    // oxlint-disable-next-line react/set-state-in-effect -- the size is known only after the layout
    setViewport(fittedViewport(first, current.getBoundingClientRect()));
  }, [region, first]);
  return viewport;
}

/** Whether the view leaves out a card that a fitted view would show with its value. */
export function isCutOff(scene: Scene, { x, y, zoom }: Viewport, size: Size): boolean {
  const isOutside = (card: Rect): boolean => {
    const [left, top] = [x + card.x * zoom, y + card.y * zoom];
    const [right, bottom] = [left + card.width * zoom, top + card.height * zoom];
    return left < 0 || top < 0 || right > size.width || bottom > size.height;
  };
  return scene.cards.some(isOutside) && fittedViewport(scene, size).zoom >= FARTHER_ZOOM;
}

let isRoomReturning = false;

/** Makes the next resize fit a view that {@link isCutOff}. */
export function refitWithRoom(): void {
  isRoomReturning = true;
}

/**
 * The shift that brings `start`..`end` inside `from`..`to`. If the span is too long, its start stays
 * visible.
 */
function shiftInto(start: number, end: number, from: number, to: number): number {
  if (start < from) return from - start;
  return end > to ? Math.max(to - end, from - start) : 0;
}

function revealing({ x, y, zoom }: Viewport, box: Rect | undefined, size: Size): Viewport {
  if (box === undefined) return { x, y, zoom };
  const [left, top] = [x + box.x * zoom, y + box.y * zoom];
  const dx = shiftInto(left, left + box.width * zoom, MARGIN.x - 1, size.width - MARGIN.x + 1);
  const dy = shiftInto(
    top,
    top + box.height * zoom,
    MARGIN.top - 1,
    size.height - MARGIN.bottom + 1,
  );
  return { x: x + dx, y: y + dy, zoom };
}

/** The least zoom of a fitted view while a card is worked on, among blocks and among functions. */
const WORKING_ZOOM = { stacked: 0.72, row: 0.56 };

/**
 * Refits a fitted view when the canvas or the drawing changes its size. Any other view keeps its position on
 * the screen, even if a panel opens. Either way the selected card stays in view.
 */
export function useSteadyView(
  region: RefObject<HTMLElement | null>,
  scene: Scene,
  isReady: boolean,
): void {
  const { getViewport, setViewport } = useReactFlow();
  const settle = useEffectEvent((view: Viewport, size: Size) => {
    const now = getScene();
    const selected = now.byId.get(selectionStore.getState().selectedNode ?? '');
    const least = selected ? WORKING_ZOOM[now.isStacked ? 'stacked' : 'row'] : MIN_ZOOM;
    const fitted = isViewFitted() ? fittedViewport(now, size, undefined, least) : view;
    const isHeld = draggedStore.getState().size > 0 || size.height < STRIP_HEIGHT;
    void setViewport(revealing(fitted, isHeld ? undefined : selected, size));
  });
  useEffect(() => {
    const { current } = region;
    if (current === null) return undefined;
    let corner = current.getBoundingClientRect();
    const observer = new ResizeObserver(() => {
      const now = current.getBoundingClientRect();
      const [dx, dy] = [now.left - corner.left, now.top - corner.top];
      const hasShrunk = now.width < corner.width;
      corner = now;
      if (isRoomReturning && isCutOff(getScene(), getViewport(), now)) keepFitted(true);
      isRoomReturning = false;
      if (!isViewFitted() && !hasShrunk && dx === 0 && dy === 0) return;
      const { x, y, zoom } = getViewport();
      clearRefusal();
      settle({ x: x - dx, y: y - dy, zoom }, now);
    });
    observer.observe(current);
    return () => observer.disconnect();
  }, [region, getViewport]);
  const bounds = JSON.stringify(boundsOf(scene));
  useLayoutEffect(() => {
    const size = region.current?.getBoundingClientRect();
    if (size !== undefined && isReady && isViewFitted()) settle(getViewport(), size);
  }, [bounds, isReady, region, getViewport]);
}

/** Moves the view, at the same zoom, as little as it takes to have a card or a box in it. */
export function useReveal(): (target: NodeId | Rect) => void {
  const { getViewport, setViewport } = useReactFlow();
  return useCallback(
    (target) => {
      const canvas = canvasElement()?.getBoundingClientRect();
      if (canvas === undefined) return;
      const box = typeof target === 'string' ? getScene().byId.get(target) : target;
      const [before, after] = [getViewport(), revealing(getViewport(), box, canvas)];
      if (Math.hypot(after.x - before.x, after.y - before.y) < 2) return;
      if (typeof target !== 'string') keepFitted(false);
      void setViewport(after, { duration: motionMs(MOVE_MS) });
    },
    [getViewport, setViewport],
  );
}

/** Where a list opens that no pointer has asked for, from the corner of the canvas region. */
export function middleAnchor(): NodePlace {
  const { width, height } = canvasElement()?.getBoundingClientRect() ?? { width: 800, height: 600 };
  return { x: width / 2 - 160, y: height / 3 - 20 };
}

/** Stops auto-fitting when the user pans or zooms. Programmatic moves have no event. */
export const stopFittingOnUserMove = (event: MouseEvent | TouchEvent | null): void => {
  if (event !== null) keepFitted(false);
};

export function useDetail(region: RefObject<HTMLElement | null>, start: Viewport | undefined) {
  const [moved, setMoved] = useState<Detail>();
  useLayoutEffect(() => {
    if (start !== undefined) setPrintZoom(region.current, start.zoom);
  }, [region, start]);
  const follow = useCallback(
    (_event: unknown, { zoom }: Viewport) => {
      setPrintZoom(region.current, zoom);
      setMoved(detailAt(zoom));
    },
    [region],
  );
  return { level: moved ?? detailAt(start?.zoom ?? 1), follow };
}
