/**
 * Message schemas for idempotent requests and for the answer of an invocation.
 */
import * as z from 'zod';
import { invokedVersions } from '../../schemas/invoked-versions.ts';
import { allLevels } from '@stormglass/core';
import { failure } from './failure.ts';
import { givenOutcomes } from './given.ts';
import { requestMark } from './keyed-requests.ts';

/** An idempotency key with a digest per part of the request, to detect reuse of the key. */
export const requestIdentity = z.object({
  key: z.string(),
  digests: z.map(z.string(), z.string()),
});
export type RequestIdentity = z.infer<typeof requestIdentity>;

export const invocationAnswer = z.object({
  invocation: z.string(),
  consistency: z.enum(allLevels),
  attempts: z.number(),
  durationUs: z.number(),
  /** The sinks that have succeeded, each with the JSON text of its result, in the order of the DAG. */
  results: z.map(z.string(), z.string().optional()),
  /** Set if `results` leaves out some of several sinks. */
  hasOtherSinks: z.boolean().optional(),
  /** With `respondWith`: the sink whose result is an endpoint's response, or empty if `results` are data. */
  responder: z.string().optional(),
  sessionToken: z.string(),
  failure: failure.optional(),
  /** The workers on which any attempt was placed. */
  workers: z.array(z.string()).readonly().optional(),
  /** The versions that `cloud.invoke` has called, with the functions and sub-DAGs of an invoked DAG. */
  invoked: invokedVersions.optional(),
  /** A call of a traced run has drawn from the run's seed. */
  usedSeed: z.boolean().optional(),
  /** The run has not ended: it is suspended, and `results` is empty. */
  checkpoint: givenOutcomes.optional(),
  /**
   * For a failed accepted run that has sent an unsafe request: the number of validations that it has lost.
   */
  lostValidations: z.number().optional(),
  /** An endpoint's accepted or failed run has committed nothing and had no external effect. */
  isVoid: z.boolean().optional(),
  /**
   * The stored answer applies only to its own run, so another request with the same idempotency key still
   * runs.
   */
  leavesKeyFree: z.boolean().optional(),
  /**
   * Set when only a summary of the answer is kept (see `factOf`): the answer was a result with a status below
   * 400.
   */
  wasSuccess: z.boolean().optional(),
  /**
   * The request's try number. Together with `attempts`, it identifies the attempt whose keyed requests are
   * committed.
   */
  tryNumber: z.number().optional(),
  /** With keyed requests: the receipts that the segment has committed. */
  receipts: z.array(z.string()).optional(),
  /** The run's entries for *To do*, and the cases that this segment withdraws from earlier entries. */
  marks: z.array(requestMark).optional(),
  withdrawn: z.array(z.string()).optional(),
  /**
   * With a failure: the entries that the run gets unless a retry or a failure handler takes over its
   * requests.
   */
  openMarks: z.array(requestMark).optional(),
  /** Set once the run has called `cloud.commit()`, after which it must never run again. */
  commit: z
    .object({
      /** The same in all answers of one try. */
      id: z.string(),
      /** Counts those answers. */
      number: z.number(),
      /**
       * Marks the answer as provisional, and names the machine on which the run continues (empty on a single
       * server). The answer becomes final if that machine is lost.
       */
      runsOn: z.string().optional(),
    })
    .optional(),
});
export type InvocationAnswer = z.infer<typeof invocationAnswer>;

/** An idempotent request with its answer. */
export const idempotentResult = z.object({
  identity: requestIdentity,
  answer: invocationAnswer,
  /**
   * In a commit: the controller may need to look the answer up, so storage keeps it in full until it is
   * released.
   */
  isAwaited: z.literal(true).optional(),
});
export type IdempotentResult = z.infer<typeof idempotentResult>;
