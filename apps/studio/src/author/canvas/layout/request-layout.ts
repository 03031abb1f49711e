/**
 * Asks the layout's Web Worker for places or routes. Each request starts its own, so it can be abandoned.
 */
import type { DagNode, NodePlace } from '@stormglass/core';
import { calleeKey, type Callees } from '../../../base/document/callees.ts';
import type { DagDocument } from '../../../base/document/document.ts';
import { edgesByPort, graphModelOf } from '../../../base/graph/graph-model.ts';
import { beginWork } from '../../../base/ui/busy.ts';
import { nodeFaceOf } from '../node-face.ts';
import { nodeHeight } from '../../../base/graph/node-geometry.ts';
import type { Route, RouteRequest } from './route-wires.ts';
import type { LayoutRequest } from '../../../base/graph/tidy-layout.ts';

/**
 * The room for nodes on the canvas, estimated while there is none yet. A layout is saved for all screens,
 * so it is never made for a very small one.
 */
function canvasShape() {
  const { width, height } = document.querySelector('[data-canvas]')?.getBoundingClientRect() ?? {
    width: innerWidth * 0.76,
    height: innerHeight * 0.61,
  };
  return { width: Math.max(720, width - 40), height: Math.max(400, height - 124) };
}

export function layoutRequestOf(
  document: DagDocument,
  callees: Callees | undefined,
): LayoutRequest {
  const parametersOf = (node: DagNode) => callees?.get(calleeKey(node))?.parameters;
  const edgesFrom = Map.groupBy(document.edges, ({ from }) => from);
  const nodes = graphModelOf(document, () => undefined, parametersOf).map((model) => {
    const { id } = model.node;
    const callee = callees?.get(calleeKey(model.node));
    const { rows } = nodeFaceOf(model, callee, {
      outgoing: edgesFrom.get(id) ?? [],
      added: document.outputs?.get(id),
    });
    return { id, height: nodeHeight(rows) };
  });
  return { nodes, edges: edgesByPort(document, parametersOf), shape: canvasShape() };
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
