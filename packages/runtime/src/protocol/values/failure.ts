/**
 * Message schema of a failure, and which failures pass.
 */
import * as z from 'zod';
import { thrownError } from '@stormglass/contract';
import type { Failure } from '@stormglass/core';
import { isProblemType, type ProblemType } from '@stormglass/core';

export const failure: z.ZodType<Failure> = z.object({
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
});

const faultsOfThePlatform: ReadonlySet<ProblemType> = new Set([
  'unavailable',
  'overloaded',
  'no-placement',
  'serialization-failure',
  'storage-full',
  'damaged-record',
]);

/** Whether the failure is the platform's, and neither the function's nor its caller's. */
export const isPlatformFault = (one: Pick<Failure, 'type' | 'limit'> | undefined): boolean =>
  one !== undefined &&
  (faultsOfThePlatform.has(one.type) || (one.type === 'space-full' && one.limit === 'runs'));

/** The refusal of a message that got no receipt. */
export const unansweredMail = (to: string): Failure => ({
  type: 'unavailable',
  detail: `The function at ${to} did not answer: it cannot be reached, or its inbox is full. Whether it has this one is not known.`,
  recipient: to,
});

/** Storage's failures have the same type. */
export const isUnansweredMail = ({ type, recipient }: Failure): boolean =>
  type === 'unavailable' && recipient !== undefined;
