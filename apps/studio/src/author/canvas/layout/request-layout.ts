/**
 * Runs a layout in a Web Worker. Each request starts its own, since layouts are rare.
 */
import type { DagNode, NodeId, NodePlace } from '@stormglass/core';
import { calleeKey, type Callees } from '../../../base/document/callees.ts';
import type { DagDocument } from '../../../base/document/document.ts';
import { outputsOf } from '../../../base/document/outputs.ts';
import { edgesByPort, graphModelOf } from '../../../base/graph/graph-model.ts';
import { nodeFaceOf } from '../node-face.ts';
import { heightWithRun } from '../node-geometry.ts';
import type { LayoutRequest } from './tidy-layout.ts';

type Places = ReadonlyMap<NodeId, NodePlace>;

/** A node's height is the larger of its measured height and the height expected with a run. */
export function layoutRequestOf(
  document: DagDocument,
  callees: Callees | undefined,
  heights: ReadonlyMap<NodeId, number>,
): LayoutRequest {
  const parametersOf = (node: DagNode) => callees?.get(calleeKey(node))?.parameters;
  const nodes = graphModelOf(document, () => undefined, parametersOf).map((model) => {
    const { id } = model.node;
    const callee = callees?.get(calleeKey(model.node));
    const { rows } = nodeFaceOf(model, callee, outputsOf(document, id));
    const expected = heightWithRun(rows, callee?.usesCloud ?? false);
    return { id, height: Math.max(heights.get(id) ?? 0, expected) };
  });
  return { nodes, edges: edgesByPort(document, parametersOf) };
}

export function requestLayout(request: LayoutRequest): Promise<Places> {
  const worker = new Worker(new URL('./layout.worker.ts', import.meta.url), { type: 'module' });
  const { promise, resolve, reject } = Promise.withResolvers<Places>();
  worker.addEventListener(
    'message',
    ({ data }: MessageEvent<readonly (readonly [NodeId, NodePlace])[]>) => resolve(new Map(data)),
  );
  worker.addEventListener('error', (event) => reject(new Error(event.message)));
  worker.postMessage(request);
  return promise.finally(() => worker.terminate());
}
