/**
 * The message schema of a failure, and the classification of platform faults.
 */
import type * as z from 'zod';
import { thrownError } from '@stormglass/contract';
import type { Failure, ProblemType } from '@stormglass/core';
import { failureWith } from '../../schemas/outcomes.ts';

export const failure: z.ZodType<Failure> = failureWith(thrownError);

const faultsOfThePlatform: ReadonlySet<ProblemType> = new Set([
  'unavailable',
  'overloaded',
  'no-placement',
  'serialization-failure',
  'storage-full',
  'damaged-record',
]);

/** Whether the platform caused the failure, rather than the function or its caller. */
export const isPlatformFault = (candidate: Pick<Failure, 'type' | 'limit'> | undefined): boolean =>
  candidate !== undefined &&
  (faultsOfThePlatform.has(candidate.type) ||
    (candidate.type === 'space-full' && candidate.limit === 'runs'));

/** The failure for a direct message that was never acknowledged. */
export const unansweredMail = (to: string): Failure => ({
  type: 'unavailable',
  detail:
    `The function at ${to} did not answer: it cannot be reached, or its inbox is full. It ` +
    'may or may not have received this message.',
  recipient: to,
});

/** Storage failures are `unavailable` too, so `recipient` tells the two apart. */
export const isUnansweredMail = ({ type, recipient }: Failure): boolean =>
  type === 'unavailable' && recipient !== undefined;
