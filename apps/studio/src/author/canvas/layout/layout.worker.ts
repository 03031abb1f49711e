/**
 * Places nodes and routes edges in a Web Worker, so that a large DAG does not block the page.
 */
import { type RouteRequest, routeWires } from '../routing/route-wires.ts';
import { type LayoutRequest, tidyLayout } from '../../../base/graph/tidy-layout.ts';

addEventListener('message', ({ data }: MessageEvent<LayoutRequest | RouteRequest>) => {
  postMessage('wires' in data ? routeWires(data) : tidyLayout(data));
});
