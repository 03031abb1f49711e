/**
 * The canvas viewport: fitting nodes into view, revealing a node, and the level of detail at each zoom.
 */
import type { NodeId, NodePlace, Note } from '@stormglass/core';
import { getViewportForBounds, type Rect, useReactFlow, type Viewport } from '@xyflow/react';
import { type RefObject, useCallback, useEffect, useLayoutEffect, useMemo, useState } from 'react';
import { createStore, useStore } from 'zustand';
import { motionMs } from '../../base/design/motion.ts';
import { getDocument } from '../../base/document/document-store.ts';
import { useFunctions } from '../../base/document/function-store.ts';
import type { FlowEdge, FlowNode } from './flow-model.ts';
import { INPUT_ROOM, inputCornerOf } from './input-geometry.ts';
import { clearRefusal } from './interaction-store.ts';
import { NODE_WIDTH, nodeHeight } from '../../base/graph/node-geometry.ts';
import { noteBoxOf } from './note-geometry.ts';
import { clearPlace, nextPlace } from './placement.ts';

/** Leaves room for the run's headline above and the zoom controls below. */
const PADDING = { top: '60px', bottom: '64px', x: '28px' } as const;
export const MIN_ZOOM = 0.1;

interface Size {
  readonly width: number;
  readonly height: number;
}

let roomAtLeft = 0;
let isLeftFirst = false;
/** Below this zoom the text in that room could not be read, so the last nodes are left out of view. */
const LEFT_ZOOM_MIN = 0.62;

/**
 * Makes a fitted view include what is drawn up to this many canvas pixels left of the nodes.
 * @param isFirst that must stay legible, even if nodes are then out of view
 */
export function keepRoomAtLeft(width: number, isFirst: boolean): void {
  roomAtLeft = width;
  isLeftFirst = isFirst;
}

let hasInput = false;

/** Makes a fitted view include the card *Input*. */
export function keepRoomForInput(isShown: boolean): void {
  hasInput = isShown;
}

let shownNotes: readonly Note[] = [];

/** Makes a fitted view include the notes. Must come before `useStartViewport`. */
export function useNotesInView(notes: readonly Note[] | undefined): void {
  useLayoutEffect(() => {
    shownNotes = notes ?? [];
  }, [notes]);
}

function fittedViewport(
  nodes: readonly FlowNode[],
  { width, height }: Size,
  notes = shownNotes,
): Viewport {
  if (nodes.length === 0 || width === 0 || height === 0) return { x: 0, y: 0, zoom: 1 };
  const boxes = [
    ...nodes.map(({ position, data }) => ({
      ...position,
      height: nodeHeight(data.rows),
    })),
    ...notes.map(noteBoxOf),
  ];
  const left = Math.min(...boxes.map(({ x }) => x)) - roomAtLeft;
  const input = inputCornerOf(
    nodes.map(({ position }) => position),
    notes,
  );
  const top = Math.min(...boxes.map(({ y }) => y), hasInput ? input.y - INPUT_ROOM : Infinity);
  const right = Math.max(...boxes.map(({ x }) => x)) + NODE_WIDTH;
  const bottom = Math.max(...boxes.map((box) => box.y + box.height));
  const bounds = { x: left, y: top, width: right - left, height: bottom - top };
  const all = getViewportForBounds(bounds, width, height, MIN_ZOOM, 1, PADDING);
  if (!isLeftFirst || all.zoom >= LEFT_ZOOM_MIN) return all;
  const first = nodes.find(({ position }) => position.x - roomAtLeft === left)?.position.y ?? top;
  const zoom = LEFT_ZOOM_MIN;
  return { x: MARGIN.x - left * zoom, y: height / 2 - first * zoom, zoom };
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

/** Below this zoom, a node leaves out its lesser words. */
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
/** Below this zoom a long name needs the room of the ports. */
const CRAMPED_ZOOM = 0.56;
/** Below this zoom a legible name no longer fits into its node, and is left out. */
const PRINT_ZOOM_MIN = 0.2;

const printZoomOf = (zoom: number): number =>
  Math.floor(Math.min(1, Math.max(PRINT_ZOOM_MIN, zoom)) * STEPS) / STEPS;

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

export const canvasElement = (): Element | null => document.querySelector('[data-canvas]');

/** Returns a function that fits the nodes in `only` into view, or all nodes if there are none in it. */
export function useFit(): (only?: ReadonlySet<NodeId>) => void {
  const { getNodes, setViewport } = useReactFlow<FlowNode, FlowEdge>();
  return useCallback(
    (only: ReadonlySet<NodeId> = new Set()) => {
      const canvas = canvasElement()?.getBoundingClientRect();
      if (canvas === undefined) return;
      const nodes = getNodes().filter(({ id }) => only.size === 0 || only.has(id));
      const viewport = fittedViewport(nodes, canvas, only.size === 0 ? shownNotes : []);
      void setViewport(viewport, { duration: motionMs(MOVE_MS) });
      keepFitted(only.size === 0);
    },
    [getNodes, setViewport],
  );
}

/**
 * The initial viewport; `undefined` until the canvas is measured. An empty canvas does not auto-fit, so
 * that its first node stays where it is dropped.
 */
export function useStartViewport(
  region: RefObject<HTMLElement | null>,
  nodes: readonly FlowNode[],
): Viewport | undefined {
  const [viewport, setViewport] = useState<Viewport>();
  useLayoutEffect(() => {
    const { current } = region;
    if (current === null) return;
    keepFitted(nodes.length > 0);
    setViewport(fittedViewport(nodes, current.getBoundingClientRect()));
    // eslint-disable-next-line react/exhaustive-deps
  }, []);
  return viewport;
}

/** Fits again once the functions have loaded, because node heights depend on their parameters. */
export function useFitWhenKnown(): void {
  const isKnown = useFunctions((state) => state.functions !== undefined);
  const { getNodes } = useReactFlow<FlowNode, FlowEdge>();
  const fit = useFit();
  const [wasKnown] = useState(isKnown);
  useEffect(() => {
    if (isKnown && !wasKnown && fittedStore.getState().isFitted && getNodes().length > 0) fit();
  }, [isKnown, wasKnown, fit, getNodes]);
}

/** Whether the view leaves out a node that a fitted view would show with its value. */
export function isCutOff(
  nodes: readonly FlowNode[],
  { x, y, zoom }: Viewport,
  size: Size,
): boolean {
  const isOutside = ({ position, data }: FlowNode): boolean => {
    const [left, top] = [x + position.x * zoom, y + position.y * zoom];
    const [right, bottom] = [left + NODE_WIDTH * zoom, top + nodeHeight(data.rows) * zoom];
    return left < 0 || top < 0 || right > size.width || bottom > size.height;
  };
  return nodes.some(isOutside) && fittedViewport(nodes, size).zoom >= FARTHER_ZOOM;
}

let isRoomReturning = false;

/** Makes the next resize fit a view that {@link isCutOff}. */
export function refitWithRoom(): void {
  isRoomReturning = true;
}

/**
 * On resize, refits a fitted view. Any other view keeps its position on the screen, even if a panel opens.
 */
export function useSteadyView(region: RefObject<HTMLElement | null>): void {
  const { getNodes, getViewport, setViewport } = useReactFlow<FlowNode, FlowEdge>();
  useEffect(() => {
    const { current } = region;
    if (current === null) return undefined;
    let corner = current.getBoundingClientRect();
    const observer = new ResizeObserver(() => {
      const now = current.getBoundingClientRect();
      const [dx, dy] = [now.left - corner.left, now.top - corner.top];
      corner = now;
      if (isRoomReturning && isCutOff(getNodes(), getViewport(), now)) keepFitted(true);
      isRoomReturning = false;
      if (fittedStore.getState().isFitted) {
        void setViewport(fittedViewport(getNodes(), now));
      } else if (dx !== 0 || dy !== 0) {
        clearRefusal();
        const { x, y, zoom } = getViewport();
        void setViewport({ x: x - dx, y: y - dy, zoom });
      }
    });
    observer.observe(current);
    return () => observer.disconnect();
  }, [region, getNodes, getViewport, setViewport]);
}

/** Pixels left free around a revealed node. The top margin clears the run's headline. */
const MARGIN = { x: 24, top: 64, bottom: 72 };

/**
 * The shift that brings `start`..`end` inside `from`..`to`. If the span is too long, its start stays
 * visible.
 */
function shiftInto(start: number, end: number, from: number, to: number): number {
  if (start < from) return from - start;
  return end > to ? Math.max(to - end, from - start) : 0;
}

/** Moves the view, at the same zoom, as little as it takes to have a node or a box in it. */
export function useReveal(): (target: NodeId | Rect) => void {
  const { getViewport, setViewport, getNode, getNodesBounds } = useReactFlow();
  return useCallback(
    (target) => {
      const canvas = canvasElement()?.getBoundingClientRect();
      if (canvas === undefined || (typeof target === 'string' && !getNode(target))) return;
      const box = typeof target === 'string' ? getNodesBounds([target]) : target;
      const { x, y, zoom } = getViewport();
      const [left, top] = [x + box.x * zoom, y + box.y * zoom];
      const dx = shiftInto(left, left + box.width * zoom, MARGIN.x, canvas.width - MARGIN.x);
      const dy = shiftInto(top, top + box.height * zoom, MARGIN.top, canvas.height - MARGIN.bottom);
      if (dx === 0 && dy === 0) return;
      keepFitted(false);
      void setViewport({ x: x + dx, y: y + dy, zoom }, { duration: motionMs(MOVE_MS) });
    },
    [getViewport, setViewport, getNode, getNodesBounds],
  );
}

export interface PlaceInView {
  /** A free place near the upper middle of the view, and the anchor for the quick-add list. */
  readonly middle: () => { readonly place: NodePlace; readonly anchor: NodePlace };
  /** Right of all nodes, or the middle of an empty canvas. */
  readonly next: () => NodePlace;
}

export function usePlaceInView(): PlaceInView {
  const { screenToFlowPosition } = useReactFlow();
  return useMemo(() => {
    const middle = () => {
      const bounds = canvasElement()?.getBoundingClientRect() ?? new DOMRect(0, 0, 800, 600);
      const x = bounds.width / 2;
      const y = bounds.height / 3;
      const point = screenToFlowPosition({ x: bounds.left + x, y: bounds.top + y });
      return {
        place: clearPlace(getDocument(), { x: point.x - NODE_WIDTH / 2, y: point.y }),
        anchor: { x: x - 140, y: y - 20 },
      };
    };
    const next = () =>
      getDocument().nodes.length === 0 ? middle().place : nextPlace(getDocument());
    return { middle, next };
  }, [screenToFlowPosition]);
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
