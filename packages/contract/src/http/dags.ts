/**
 * Bodies of `/api/v1/dags` (docs/http.md).
 */
import * as z from 'zod';
import { allLevels, type DagNode } from '@stormglass/core';
import { dagEdge, dagEdgesBody, dagNode, dagNodesBody, runTimeoutMs } from './dag-parts.ts';
import { objective, shownObjective } from './scaling.ts';

export const dagBody = z.strictObject({
  nodes: dagNodesBody,
  edges: dagEdgesBody.default([]),
  consistency: z.enum(allLevels).optional(),
  timeoutMs: runTimeoutMs.optional(),
  objective: objective.optional(),
  layout: z.record(z.string(), z.strictObject({ x: z.number(), y: z.number() })).optional(),
  // This field and those below let the body of a GET be sent back in a PUT. They are ignored, except that
  // the `etag` of a deleted version restores its history too.
  name: z.string().optional(),
  version: z.number().optional(),
  sources: z.array(z.string()).optional(),
  sinks: z.array(z.string()).optional(),
  etag: z.string().optional(),
});
export type DagBody = Omit<z.input<typeof dagBody>, 'nodes'> & { nodes: DagNode[] };

export const dagDetail = z.object({
  name: z.string(),
  version: z.number(),
  etag: z.string().optional(),
  nodes: z.array(dagNode),
  edges: z.array(dagEdge),
  sources: z.array(z.string()),
  sinks: z.array(z.string()),
  consistency: z.enum(allLevels).optional(),
  timeoutMs: z.number().optional(),
  objective: shownObjective.optional(),
  layout: z.record(z.string(), z.object({ x: z.number(), y: z.number() })).optional(),
});
export type DagDetail = z.infer<typeof dagDetail>;

export const dagList = z.object({ dags: z.array(dagDetail) });
