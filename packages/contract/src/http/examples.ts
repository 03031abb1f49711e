/**
 * Bodies of `/api/v1/examples`: the DAGs that come with the server.
 */
import * as z from 'zod';
import { consistencyLevels } from '@stormglass/core';

export const example = z.object({
  id: z.string(),
  title: z.string(),
  /** One or two sentences: what it computes and what to watch. */
  summary: z.string(),
  /** The DAG it registers when installed. */
  dag: z.string(),
  /** Node → parameter → value, to run it with. */
  arguments: z.record(z.string(), z.record(z.string(), z.unknown())),
  consistency: z.enum(consistencyLevels).optional(),
});
export type Example = z.infer<typeof example>;

export const exampleList = z.object({ examples: z.array(example) });

export const exampleInstallBody = z.object({
  /** Writes the keys that the example reads also where they hold something else. */
  restoreKeys: z.boolean().optional(),
});

export const exampleInstalled = z.object({
  /** The example's own DAG, or a copy where that or one of its functions was changed. */
  dag: z.string(),
  /** Keys that the example reads, and that hold something else than was delivered. */
  changedKeys: z.array(z.string()).optional(),
});
export type ExampleInstalled = z.infer<typeof exampleInstalled>;
