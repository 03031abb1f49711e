/**
 * The record of a request with an idempotency key and its answer. A retry is answered from this record.
 */
import * as z from 'zod';
import { type Failure, isProblemType, type ProblemType, type ThrownError } from '@stormglass/core';
import type { GivenOutcomes } from '../../protocol/values/given.ts';
import { type FieldsOf, storedLevel } from './fields.ts';

const innerError = z.custom<ThrownError>((value): boolean => thrownError.safeParse(value).success);

const thrownError: z.ZodType<ThrownError> = z.object({
  name: z.string(),
  message: z.string(),
  stack: z.string(),
  file: z.string().optional(),
  line: z.number().optional(),
  column: z.number().optional(),
  code: z.string().optional(),
  cause: innerError.optional(),
  errors: z.array(innerError).optional(),
} satisfies FieldsOf<ThrownError>);

const failure: z.ZodType<Failure> = z.object({
  type: z.custom<ProblemType>(isProblemType),
  detail: z.string(),
  node: z.string().optional(),
  dag: z.string().optional(),
  function: z.string().optional(),
  parameter: z.string().optional(),
  key: z.string().optional(),
  limit: z.string().optional(),
  hasCommitted: z.boolean().optional(),
  mayHaveSucceeded: z.boolean().optional(),
  cancellationPending: z.boolean().optional(),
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
} satisfies FieldsOf<Omit<Failure, 'timedOutAfterMs' | 'recipient'>>);

export const storedIdentity = z.object({ key: z.string(), digests: z.map(z.string(), z.string()) });

const marks = { isNew: z.literal(true).optional(), isMock: z.literal(true).optional() };

export const storedOutcomes: z.ZodType<GivenOutcomes> = z.map(
  z.string(),
  z.discriminatedUnion('status', [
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
      untilMs: z.number(),
      prompt: z.string().optional(),
      answer: z.union([z.literal('yes-no'), z.array(z.string())]).optional(),
      question: z.string().optional(),
    }),
  ]),
);

export const storedAnswer = z.object({
  invocation: z.string(),
  consistency: storedLevel,
  attempts: z.number(),
  durationUs: z.number(),
  results: z.map(z.string(), z.string().optional()),
  hasOtherSinks: z.boolean().optional(),
  sessionToken: z.string(),
  failure: failure.optional(),
  workers: z.array(z.string()).readonly().optional(),
  checkpoint: storedOutcomes.optional(),
  lostValidations: z.number().optional(),
  isVoid: z.boolean().optional(),
  tryNumber: z.number().optional(),
  repeatedRequest: z.object({ host: z.string(), node: z.string() }).optional(),
  commit: z
    .object({ id: z.string(), number: z.number(), runsOn: z.string().optional() })
    .optional(),
});

export const idempotencyRecord = z.object({
  identity: storedIdentity,
  answer: storedAnswer,
  /** When the record was written, in milliseconds since 1970. */
  keptAtMs: z.number(),
});
export type IdempotencyRecord = z.infer<typeof idempotencyRecord>;
