/**
 * The field `limits` of functions and DAGs (docs/guides/run-limits.md).
 */
import * as z from 'zod';

const LIMITS_MAX = 4;
const RUNS_MAX = 10_000;
const DAY_MS = 24 * 3_600_000;

/** In an answer, which a later release may extend. */
export const shownLimits = z.array(
  z.object({
    key: z.string().optional(),
    concurrent: z.number().optional(),
    whileSuspended: z.boolean().optional(),
    runs: z.number().optional(),
    perMs: z.number().optional(),
  }),
);

export const argumentPath = z
  .string()
  .max(200)
  .regex(/^[^.]+(?:\.[^.]+)*$/u, 'expected a dotted path, such as "order.customer"');

const runLimit = z
  .strictObject({
    key: argumentPath.optional(),
    concurrent: z.number().int().min(1).optional(),
    whileSuspended: z.boolean().optional(),
    runs: z.number().int().min(1).max(RUNS_MAX).optional(),
    perMs: z.number().int().min(1).max(DAY_MS).optional(),
  })
  .refine(
    ({ concurrent, runs, perMs }) =>
      [runs, perMs].every((one) => (one === undefined) !== (concurrent === undefined)),
    'expected either "concurrent", or "runs" with "perMs"',
  )
  .refine(
    ({ concurrent, whileSuspended }) => whileSuspended !== true || concurrent !== undefined,
    'expected "whileSuspended" only with "concurrent"',
  );

export const runLimits = z
  .array(runLimit)
  .max(LIMITS_MAX)
  .describe('Limits on concurrent runs and on their rate, by a `key` from the arguments.');

/** The index in `limits`, and the run's value of that limit's `key`, if it has one. */
export const heldBy = z.object({ limit: z.number(), key: z.string().optional() });
export type HeldBy = z.infer<typeof heldBy>;
