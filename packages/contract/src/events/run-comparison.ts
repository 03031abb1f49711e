/**
 * The rows in which two runs are compared (docs/reference/across-runs.md#compare).
 */
import * as z from 'zod';
import { versionVector } from '../values/version-vector.ts';

/** One run's side of a row of a comparison. */
const comparedSide = z.object({
  /** The key, the function or the URL. */
  name: z.string().optional(),
  /** JSON text, cut at 2,000 characters. Absent where there is no value. */
  preview: z.string().optional(),
  /** The version of a key, or the number of a function's or DAG's version, which is 0 for a draft. */
  version: z.union([versionVector, z.number()]).optional(),
  etag: z.string().optional(),
  /** The run that wrote the version that was read. */
  writer: z.string().optional(),
  /** Such as `put`, `POST`, `resume`, or `failed` for a result that is an error. */
  operation: z.string().optional(),
  /** The event in the run's trace. A replay has none. */
  seq: z.number().optional(),
});
export type ComparedSide = z.infer<typeof comparedSide>;

const comparedRow = z.object({
  /** The call's path. Empty for the code of the run's own DAG. */
  node: z.string(),
  kind: z.enum([
    'code',
    'input',
    'read',
    'query',
    'response',
    'answer',
    'write',
    'request',
    'start',
    'result',
  ]),
  a: comparedSide.optional(),
  b: comparedSide.optional(),
  /** Up to 20 differences that matter. The path of a whole value is empty. */
  fields: z.array(
    z.object({ path: z.string(), a: z.unknown().optional(), b: z.unknown().optional() }),
  ),
  state: z.enum(['same', 'incidental', 'differs', 'follows', 'unknown']),
  /** With `follows`: the index of a row that `differs`. */
  cause: z.number().optional(),
});
export type ComparedRow = z.infer<typeof comparedRow>;

export const runComparison = z.object({
  rows: z.array(comparedRow),
  /** The index of the first difference that matters. */
  first: z.number().nullable(),
});
export type RunComparison = z.infer<typeof runComparison>;
