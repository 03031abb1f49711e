/**
 * Asks the layout's Web Worker for places or routes. Each request starts its own, so it can be abandoned.
 */
import type { NodePlace } from '@stormglass/core';
import { calleeKey } from '../../../base/document/callees.ts';
import type { Shape } from '../../../base/graph/fit-to-shape.ts';
import { edgesByPort } from '../../../base/graph/graph-model.ts';
import { NODE_WIDTH } from '../../../base/graph/node-geometry.ts';
import { beginWork } from '../../../base/ui/busy.ts';
import { cardMeasurer, type Scene } from '../scene.ts';
import type { Route, RouteRequest } from '../routing/route-wires.ts';
import type { LayoutRequest } from '../../../base/graph/tidy-layout.ts';

/**
 * The room for nodes on the canvas, estimated while there is none yet. A layout is saved for all screens,
 * so it is never made for a very small one.
 */
export function canvasShape(): Shape {
  const { width, height } = document.querySelector('[data-canvas]')?.getBoundingClientRect() ?? {
    width: innerWidth * 0.76,
    height: innerHeight * 0.8,
  };
  return { width: Math.max(720, width - 48), height: Math.max(400, height - 76) };
}

/** For a DAG without blocks. Each function gets room for a run, and the start some above them. */
export function layoutRequestOf({ input, cards: [start] }: Scene, shape: Shape): LayoutRequest {
  const { document, drawing, callees } = input.sketch;
  const measureCard = cardMeasurer({ ...input, hasRun: true });
  return {
    nodes: drawing.cards.map((card) => ({
      id: card.id,
      height: measureCard(card, NODE_WIDTH).geometry.height,
    })),
    edges: edgesByPort(document, (node) => callees?.get(calleeKey(node))?.parameters),
    shape: { ...shape, height: shape.height - (start?.height ?? 0) / 2 },
  };
}

/** Never settles once `signal` has aborted. */
function ask<Value>(request: LayoutRequest | RouteRequest, signal?: AbortSignal) {
  const worker = new Worker(new URL('./layout.worker.ts', import.meta.url), { type: 'module' });
  const { promise, resolve, reject } = Promise.withResolvers<ReadonlyMap<string, Value>>();
  worker.addEventListener(
    'message',
    ({ data }: MessageEvent<readonly (readonly [string, Value])[]>) => resolve(new Map(data)),
  );
  worker.addEventListener('error', (event) => reject(new Error(event.message)));
  const endWork = beginWork();
  const end = (): void => {
    worker.terminate();
    endWork();
  };
  signal?.addEventListener('abort', end);
  worker.postMessage(request);
  return promise.finally(end);
}

export const requestLayout = (request: LayoutRequest) => ask<NodePlace>(request);

export const requestRoutes = (request: RouteRequest, signal: AbortSignal) =>
  ask<Route>(request, signal);
