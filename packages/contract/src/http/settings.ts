/**
 * The settings of functions, DAGs and triggers: strict schemas for requests, and schemas for answers, which
 * a later release may extend.
 */
import * as z from 'zod';
import {
  allLevels,
  annotationRules,
  type DagSettings,
  type FunctionSettings,
  keyOrigins,
  LABEL_PATTERN,
  mismatchRules,
  type SharedSettings,
  type TriggerSettings,
} from '@stormglass/core';
import { onFailure, shownOnFailure } from './on-failure.ts';
import { argumentPath, runLimits, shownLimits } from './run-limits.ts';
import { objective, shownObjective } from './scaling.ts';

type ShapeOf<Settings> = { readonly [Name in keyof Settings]-?: z.ZodType<Settings[Name]> };

const NEEDS_MAX = 16;
const KEPT_WARM_MAX = 32;
const OPENED_PORTS_MAX = 1_000;

const label = z
  .string()
  .regex(
    LABEL_PATTERN,
    'expected a label such as gpu, of up to 63 letters, digits and . _ - / : =',
  );

export const onMismatch = z
  .enum(mismatchRules)
  .optional()
  .describe(
    'Whether a request with an idempotency key is sent when it does not match an earlier ' +
      'attempt of its run.',
  );

/** A warning of saving. That of a declaration which can never take effect has an `id`. */
export const declarationWarning = z.object({ id: z.string().optional(), detail: z.string() });

const sharedSettings = {
  objective: objective.optional(),
  onFailure: onFailure.optional(),
  limits: runLimits.optional(),
  onMismatch,
  runName: argumentPath.optional().describe('The path to the argument that names a run.'),
} satisfies ShapeOf<SharedSettings>;

export const dagSettings = {
  ...sharedSettings,
  respondWith: z
    .array(z.string().min(1).max(300))
    .refine((nodes) => new Set(nodes).size === nodes.length, 'expected each node only once')
    .optional()
    .describe(
      "The sinks that can provide an endpoint's response. The one that succeeds provides it. " +
        'Any other result is treated as data.',
    ),
} satisfies ShapeOf<DagSettings>;

export const functionSettings = {
  ...sharedSettings,
  consistency: z
    .enum(allLevels)
    .optional()
    .describe('The level of its own runs. A run at a weaker level may not call it.'),
  needs: z
    .array(label)
    .max(NEEDS_MAX)
    .optional()
    .describe('Labels that a machine must have to run it.'),
  streamFetch: z
    .boolean()
    .optional()
    .describe('Streams the body of a fetched response, whatever its content type.'),
  idempotencyKeys: z
    .enum(keyOrigins)
    .optional()
    .describe(
      'With `own`, the default, identical requests under two idempotency keys are separate ' +
        'operations. Say `drawn` if a package makes the keys from random bytes.',
    ),
  keepWarm: z
    .number()
    .int()
    .min(1)
    .max(KEPT_WARM_MAX)
    .optional()
    .describe('For Python: each machine keeps this many instances loaded.'),
  annotations: z
    .enum(annotationRules)
    .optional()
    .describe('For Python: which arguments get the type of their annotation.'),
  locked: z
    .boolean()
    .optional()
    .describe('For Python: `packages` are installed as they are, without their dependencies.'),
} satisfies ShapeOf<FunctionSettings>;

export const triggerSettings = {
  open: z
    .union([z.enum(['defaults', '*']), z.array(z.string().min(1).max(300)).max(OPENED_PORTS_MAX)], {
      error: 'expected "*", "defaults", or a list of ports such as ["list.cursor"]',
    })
    .optional()
    .describe(
      "The ports that the caller of a DAG's endpoint may fill even if they already have a value. " +
        "`defaults` opens those whose only value is a parameter's default. None by default.",
    ),
  publicAddress: z
    .boolean()
    .optional()
    .describe(
      'With false, a function sees the `Host` that the caller has sent, instead of the public ' +
        'address of the endpoints.',
    ),
} satisfies ShapeOf<TriggerSettings>;

export const shownTriggerSettings = {
  open: z.union([z.enum(['defaults', '*']), z.array(z.string())]).optional(),
  publicAddress: z.boolean().optional(),
} satisfies ShapeOf<TriggerSettings>;

const shownSharedSettings = {
  objective: shownObjective.optional(),
  onFailure: shownOnFailure.optional(),
  limits: shownLimits.optional(),
  onMismatch: z.enum(mismatchRules).optional(),
  runName: z.string().optional(),
} satisfies ShapeOf<SharedSettings>;

export const shownDagSettings = {
  ...shownSharedSettings,
  respondWith: z.array(z.string()).optional(),
} satisfies ShapeOf<DagSettings>;

export const shownFunctionSettings = {
  ...shownSharedSettings,
  consistency: z.enum(allLevels).optional(),
  /** It runs only on a machine that has all these labels. */
  needs: z.array(z.string()).optional(),
  /** A fetched body of any type streams. */
  streamFetch: z.boolean().optional(),
  idempotencyKeys: z.enum(keyOrigins).optional(),
  /** Each machine keeps so many instances loaded. */
  keepWarm: z.number().optional(),
  annotations: z.enum(annotationRules).optional(),
  locked: z.boolean().optional(),
} satisfies ShapeOf<FunctionSettings>;
