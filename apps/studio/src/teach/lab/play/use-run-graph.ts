/** The graph of a run of an experiment, with a place for every node. */
import { dagOfRun, type Experiment, handlerRunsOf } from '@stormglass/contract/lab';
import type { DagEdge, DagNode, NodePlace } from '@stormglass/core';
import { useMemo } from 'react';
import { tidyLayout } from '../../../base/graph/tidy-layout.ts';

export interface Graph {
  readonly nodes: readonly DagNode[];
  readonly edges: readonly DagEdge[];
  readonly layout: Readonly<Record<string, NodePlace>>;
}

const NODE_HEIGHT = 93;

/** The layout runs in the page, because a page opened from disk cannot load a worker's script. */
export function useRunGraph({ dag, dags, functions, runs }: Experiment, run: string): Graph {
  return useMemo(() => {
    const { nodes, edges, layout } = dagOfRun(
      { dag, dags },
      [...runs, ...handlerRunsOf({ dag, dags, functions, runs })].find(({ name }) => name === run),
    );
    const saved = new Map(Object.entries(layout ?? {}));
    const places = nodes.every(({ id }) => saved.has(id))
      ? saved
      : new Map(tidyLayout({ nodes: nodes.map(({ id }) => ({ id, height: NODE_HEIGHT })), edges }));
    return { nodes, edges, functions, layout: Object.fromEntries(places) };
  }, [dag, dags, functions, runs, run]);
}
