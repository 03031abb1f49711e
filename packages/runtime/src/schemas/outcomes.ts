/** The schemas of a failure and of a call's outcome, for messages and stored records. */
import * as z from 'zod';
import { type Failure, isProblemType, type ProblemType, type ThrownError } from '@stormglass/core';
import type { FieldsOf } from './fields-of.ts';

/**
 * Builds the schema of a failure. The schema of a thrown error is a parameter because messages use the public
 * schema, and a change to that must not change the stored format.
 */
export const failureWith = (thrownError: z.ZodType<ThrownError>) =>
  z.object({
    type: z.custom<ProblemType>(isProblemType),
    detail: z.string(),
    node: z.string().optional(),
    dag: z.string().optional(),
    function: z.string().optional(),
    parameter: z.string().optional(),
    key: z.string().optional(),
    limit: z.string().optional(),
    timedOutAfterMs: z.number().optional(),
    hasCommitted: z.boolean().optional(),
    mayHaveSucceeded: z.boolean().optional(),
    cancellationPending: z.boolean().optional(),
    recipient: z.string().optional(),
    differs: z.array(z.string()).optional(),
    trigger: z.string().optional(),
    package: z.string().optional(),
    module: z.string().optional(),
    names: z.array(z.string()).optional(),
    edge: z.number().optional(),
    at: z.number().optional(),
    cycle: z.array(z.string()).optional(),
    file: z.string().optional(),
    line: z.number().optional(),
    column: z.number().optional(),
    error: thrownError.optional(),
  } satisfies FieldsOf<Failure>);

const marks = {
  /** No trace has shown the outcome yet. */
  isNew: z.literal(true).optional(),
  /** The outcome was supplied with the run's request, so the call did not run. */
  isMock: z.literal(true).optional(),
};

export const outcomeWith = (failure: z.ZodType<Failure>) =>
  z.discriminatedUnion('status', [
    /**
     * `value` is JSON text. It is absent if the call returned nothing, or if no edge needs the value any
     * more.
     */
    z.object({
      status: z.literal('returned'),
      value: z.string().optional(),
      isTimedOut: z.literal(true).optional(),
      ...marks,
    }),
    z.object({ status: z.literal('failed'), failure, ...marks }),
    z.object({ status: z.literal('skipped'), ...marks }),
    z.object({
      status: z.literal('waiting'),
      /** When the wait times out, in milliseconds since 1970. */
      untilMs: z.number(),
      prompt: z.string().optional(),
      answer: z.union([z.literal('yes-no'), z.array(z.string())]).optional(),
      /** JSON text. */
      question: z.string().optional(),
    }),
  ]);
export type Outcome = z.infer<ReturnType<typeof outcomeWith>>;
