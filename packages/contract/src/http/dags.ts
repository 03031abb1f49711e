/**
 * Bodies of `/api/v1/dags` (docs/reference/http.md).
 */
import * as z from 'zod';
import {
  allLevels,
  type DagNode,
  isCornerName,
  isNoteName,
  NOTE_LENGTH_MAX,
  NOTES_MAX,
} from '@stormglass/core';
import { dagEdge, dagEdgesBody, dagNode, dagNodesBody, runTimeoutMs } from './dag-parts.ts';
import { route } from './route.ts';
import { dagSettings, shownDagSettings } from './settings.ts';

function hasNotesWithinLimits(layout: object): boolean {
  const notes = Object.keys(layout).filter((name) => isNoteName(name));
  return (
    notes.length <= NOTES_MAX &&
    Object.keys(layout).filter((name) => isCornerName(name)).length <= NOTES_MAX &&
    notes.every((name) => name.length - name.indexOf(' ') - 1 <= NOTE_LENGTH_MAX)
  );
}

export const dagBody = z.strictObject({
  nodes: dagNodesBody,
  edges: dagEdgesBody.default([]),
  consistency: z.enum(allLevels).optional(),
  timeoutMs: runTimeoutMs.optional(),
  ...dagSettings,
  layout: z
    .record(z.string(), z.strictObject({ x: z.number(), y: z.number() }))
    .refine(
      hasNotesWithinLimits,
      `takes at most ${NOTES_MAX} notes of ${NOTE_LENGTH_MAX} characters`,
    )
    .optional(),
  // This field and those below let the body of a GET be sent back in a PUT. They are ignored, except that
  // the `etag` of a deleted version restores its history too.
  name: z.string().optional(),
  version: z.number().optional(),
  sources: z.array(z.string()).optional(),
  sinks: z.array(z.string()).optional(),
  etag: z.string().optional(),
  warning: z.string().optional(),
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
  ...shownDagSettings,
  layout: z.record(z.string(), z.object({ x: z.number(), y: z.number() })).optional(),
});
export type DagDetail = z.infer<typeof dagDetail>;

/** The answer to a PUT. */
const savedDag = dagDetail.extend({
  /** A line for each place where the DAG may not do what was drawn (docs/guides/flows.md#warnings). */
  warning: z.string().optional(),
});
export type SavedDag = z.infer<typeof savedDag>;

export const dagWarning = z.object({
  /** For a declaration that can never take effect. */
  id: z.string().optional(),
  dag: z.string(),
  node: z.string().optional(),
  detail: z.string(),
  /** The same without the terms of the DAG's JSON, if `detail` has any. */
  plain: z.string().optional(),
});
export type DagWarning = z.infer<typeof dagWarning>;

export const dagList = z.object({ dags: z.array(dagDetail) });

export const listDagsRoute = route('GET', '/dags', dagList);
export const getDagRoute = route('GET', '/dags/{name}', dagDetail);
export const putDagRoute = route('PUT', '/dags/{name}', savedDag, dagBody);
export const deleteDagRoute = route('DELETE', '/dags/{name}');
export const getDagVersionRoute = route('GET', '/dags/{name}/versions/{version}', dagDetail);
