/**
 * The settings of functions and DAGs: strict schemas for requests, and schemas for answers, which a later
 * release may extend.
 */
import * as z from 'zod';
import { type DagSettings, type FunctionSettings, LABEL_PATTERN } from '@stormglass/core';
import { onFailure, shownOnFailure } from './on-failure.ts';
import { runLimits, shownLimits } from './run-limits.ts';
import { objective, shownObjective } from './scaling.ts';

type ShapeOf<Settings> = { readonly [Name in keyof Settings]-?: z.ZodType<Settings[Name]> };

const NEEDS_MAX = 16;
const KEPT_WARM_MAX = 32;

const label = z
  .string()
  .regex(
    LABEL_PATTERN,
    'expected a label such as gpu, of up to 63 letters, digits and . _ - / : =',
  );

export const dagSettings = {
  objective: objective.optional(),
  onFailure: onFailure.optional(),
  limits: runLimits.optional(),
} satisfies ShapeOf<DagSettings>;

export const functionSettings = {
  ...dagSettings,
  needs: z
    .array(label)
    .max(NEEDS_MAX)
    .optional()
    .describe('Labels that a machine must have to run it.'),
  streamFetch: z.boolean().optional().describe('A fetched body of any type streams.'),
  keepWarm: z
    .number()
    .int()
    .min(1)
    .max(KEPT_WARM_MAX)
    .optional()
    .describe('For Python: each machine keeps so many instances loaded.'),
} satisfies ShapeOf<FunctionSettings>;

export const shownDagSettings = {
  objective: shownObjective.optional(),
  onFailure: shownOnFailure.optional(),
  limits: shownLimits.optional(),
} satisfies ShapeOf<DagSettings>;

export const shownFunctionSettings = {
  ...shownDagSettings,
  /** It runs only on a machine that has all these labels. */
  needs: z.array(z.string()).optional(),
  /** A fetched body of any type streams. */
  streamFetch: z.boolean().optional(),
  /** Each machine keeps so many instances loaded. */
  keepWarm: z.number().optional(),
} satisfies ShapeOf<FunctionSettings>;
