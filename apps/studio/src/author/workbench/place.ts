import type { ConsistencyLevel, DagEdge, DagName, DagNode } from '@stormglass/core';

/** Where the workbench's function appears in the open DAG. */
export interface Place {
  readonly dag: DagName;
  /** Otherwise only the runs of drafts can be this DAG's. */
  readonly isPublished: boolean;
  readonly node: DagNode;
  readonly edges: readonly DagEdge[];
  /** The level of the DAG's next run. */
  readonly level: ConsistencyLevel;
}
