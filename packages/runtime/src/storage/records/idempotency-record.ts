/**
 * The record of a request with an idempotency key and its answer. A retry is answered from this record.
 */
import * as z from 'zod';
import { invokedVersions } from '../../schemas/invoked-versions.ts';
import type { Failure, ThrownError } from '@stormglass/core';
import { migrateMark } from '@stormglass/migrations';
import type { FieldsOf } from '../../schemas/fields-of.ts';
import { failureWith, type Outcome, outcomeWith } from '../../schemas/outcomes.ts';
import { storedLevel } from './fields.ts';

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

const failure: z.ZodType<Failure> = failureWith(thrownError).omit({
  timedOutAfterMs: true,
  recipient: true,
});

export const storedIdentity = z.object({ key: z.string(), digests: z.map(z.string(), z.string()) });

export const storedOutcomes: z.ZodType<ReadonlyMap<string, Outcome>> = z.map(
  z.string(),
  outcomeWith(failure),
);

const marks = z.array(
  z.preprocess(
    migrateMark,
    z.object({
      host: z.string(),
      node: z.string(),
      message: z.string(),
      cases: z.array(z.string()),
      isAbandoned: z.boolean(),
      mayBeHarmless: z.boolean().optional(),
    }),
  ),
);

export const storedAnswer = z.object({
  invocation: z.string(),
  consistency: storedLevel,
  attempts: z.number(),
  durationUs: z.number(),
  results: z.map(z.string(), z.string().optional()),
  hasOtherSinks: z.boolean().optional(),
  responder: z.string().optional(),
  sessionToken: z.string(),
  failure: failure.optional(),
  workers: z.array(z.string()).readonly().optional(),
  invoked: invokedVersions.optional(),
  usedSeed: z.boolean().optional(),
  checkpoint: storedOutcomes.optional(),
  lostValidations: z.number().optional(),
  isVoid: z.boolean().optional(),
  leavesKeyFree: z.boolean().optional(),
  wasSuccess: z.boolean().optional(),
  tryNumber: z.number().optional(),
  receipts: z.array(z.string()).optional(),
  marks: marks.optional(),
  withdrawn: z.array(z.string()).optional(),
  openMarks: marks.optional(),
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
