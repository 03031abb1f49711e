import type { DagEdge } from '@stormglass/core';

/** Identifies an edge as `to:parameter`, since a parameter has at most one edge. Names contain no colon. */
export type EdgeKey = string;

export const edgeKey = (edge: Pick<DagEdge, 'to' | 'parameter'>): EdgeKey =>
  `${edge.to}:${edge.parameter}`;
