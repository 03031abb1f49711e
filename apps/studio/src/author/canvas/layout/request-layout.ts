/**
 * Asks the layout's Web Worker for places or routes. Each request starts its own, so it can be abandoned.
 */
import type { NodePlace } from '@stormglass/core';
import { calleeKey } from '../../../base/document/callees.ts';
import { rightwardRequestOf } from '../../../base/graph/automatic-places.ts';
import { edgesByPort } from '../../../base/graph/graph-model.ts';
import type { Route } from '../../../base/graph/route-path.ts';
import { beginWork } from '../../../base/ui/busy.ts';
import type { Sketch } from '../../drawing/sketch.ts';
import type { RouteRequest } from '../routing/route-wires.ts';
import type { LayoutRequest } from '../../../base/graph/tidy-layout.ts';

/** For a DAG of functions. */
export const layoutRequestOf = ({ document, drawing, callees }: Sketch): LayoutRequest =>
  rightwardRequestOf(
    drawing,
    edgesByPort(document, (node) => callees?.get(calleeKey(node))?.parameters),
  );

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
