/**
 * Bodies of `/api/v1/examples`: the DAGs that come with the server.
 */
import * as z from 'zod';
import { allLevels } from '@stormglass/core';
import { dagDetail } from './dags.ts';
import { route } from './route.ts';

export const example = z.object({
  id: z.string(),
  title: z.string(),
  /** One or two sentences: what it computes and what to watch. */
  summary: z.string(),
  /** The DAG that installing the example registers. */
  dag: z.string(),
  /** Suggested arguments: node → parameter → value. */
  arguments: z.record(z.string(), z.record(z.string(), z.unknown())),
  /**
   * Present if the example begins with Send traffic: the arguments that differ from call to call. `{n}` in a
   * text stands for the call's number.
   */
  traffic: z.record(z.string(), z.record(z.string(), z.string())).optional(),
  consistency: z.enum(allLevels).optional(),
  /** The DAG's shape, for a picture before it is installed. */
  graph: dagDetail.pick({ nodes: true, edges: true, layout: true }).optional(),
});
export type Example = z.infer<typeof example>;

const exampleList = z.object({ examples: z.array(example) });

const exampleInstallBody = z.object({
  /** Overwrites the example's input keys even if they were changed. */
  restoreKeys: z.boolean().optional(),
});

const exampleInstalled = z.object({
  /** The example's DAG, or a copy if the user has changed that DAG or one of its functions. */
  dag: z.string(),
  /** Stands before all keys of the example, because the user had keys like them. */
  keyPrefix: z.string().optional(),
  /** The example's input keys that no longer hold their original values. */
  changedKeys: z.array(z.string()).optional(),
});
export type ExampleInstalled = z.infer<typeof exampleInstalled>;

export const listExamplesRoute = route('GET', '/examples', exampleList);
export const installExampleRoute = route(
  'POST',
  '/examples/{id}/install',
  exampleInstalled,
  exampleInstallBody,
);
