/** The places and the figures of Live on a projector. Pure. */
import type { DagTraffic, TrafficNode } from '@stormglass/contract';
import { readsOf, recentSecondsOf, shareText } from '../../inspect/live/figures.ts';
import type { Sample } from '../../base/dag-picture/trips.ts';

interface Graph {
  readonly nodes: readonly { readonly id: string }[];
  readonly edges: readonly { readonly from: string; readonly to: string }[];
}

/** A node's centre and width, in percent of the floor. */
export interface NodePlace {
  readonly x: number;
  readonly y: number;
  readonly width: number;
}

const LAYERS_MAX = 4;
const ROWS_MAX = 3;
const NODE_WIDTH_MAX = 22;
const MARGIN = 2;

/** `undefined` if the DAG is too large for 20 px type, or if an edge would pass behind a card. */
export function placesOf({ nodes, edges }: Graph): ReadonlyMap<string, NodePlace> | undefined {
  const layers: string[][] = [];
  for (let left = nodes.map(({ id }) => id); left.length > 0;) {
    const waiting = new Set(left);
    const ready = left.filter((id) =>
      edges.every(({ from, to }) => to !== id || !waiting.has(from)),
    );
    if (layers.length === LAYERS_MAX || ready.length > ROWS_MAX) return undefined;
    layers.push(ready);
    left = left.filter((id) => !ready.includes(id));
  }
  const layerOf = (id: string) => layers.findIndex((layer) => layer.includes(id));
  if (edges.some(({ from, to }) => layerOf(to) !== layerOf(from) + 1)) return undefined;
  const width = Math.min(NODE_WIDTH_MAX, 80 / layers.length);
  const [first, span] = [MARGIN + width / 2, 100 - 2 * MARGIN - width];
  return new Map(
    layers.flatMap((layer, column) =>
      layer.map((id, row): [string, NodePlace] => [
        id,
        {
          x: layers.length === 1 ? 50 : first + (span * column) / (layers.length - 1),
          y: 50 + (row - (layer.length - 1) / 2) * 31,
          width,
        },
      ]),
    ),
  );
}

/** The reads that a cache has answered, whether stale or not, and the others. `undefined` without reads. */
export function hitsOf(
  parts: readonly Pick<TrafficNode, 'hits' | 'misses' | 'stale'>[],
  trips = 0,
) {
  const { all, misses: fresh } = readsOf(parts);
  // A stale read from a replica is no miss in the node's figures, but it has made a trip.
  const misses = Math.min(all, Math.max(fresh, trips));
  return all === 0
    ? undefined
    : { hits: all - misses, misses, share: shareText(all - misses, all) };
}

/** The runs per second, over the recent seconds from the first that has a run. */
export function runRateOf(traffic: DagTraffic): number {
  const recent = recentSecondsOf(traffic);
  const first = recent.findIndex(({ runs }) => runs > 0);
  const counted = first === -1 ? [] : recent.slice(first);
  return counted.reduce((sum, { runs }) => sum + runs, 0) / Math.max(1, counted.length);
}

/** The slide is about reads, so writes get no marks. */
export const withoutWrites = (sample: Sample): Sample =>
  sample.map((second) => ({
    ...second,
    runs: second.runs.map((run) => ({
      ...run,
      events: run.events.filter(({ kind }) => kind !== 'cache.write' && kind !== 'storage.merged'),
    })),
  }));
