/**
 * The writes and requests of a run and its retries (docs/reference/effects.md#what-a-run-has-done).
 */
import { deliveries } from '@stormglass/core';
import * as z from 'zod';
import { versionVector } from '../values/version-vector.ts';
import { route } from './route.ts';

const writeEffect = z.object({
  key: z.string(),
  /** The run of the family that has made it. */
  invocation: z.string(),
  /** The path of the last call that wrote the key. Absent for the key of `store`. */
  node: z.string().optional(),
  /** Previews of JSON text. `null` stands for no value. Absent if the history does not know it. */
  before: z.string().nullable().optional(),
  after: z.string().nullable().optional(),
  /** The amount that a dropped merge would have added to a counter. */
  added: z.number().optional(),
  /** A newer write had reached the key first, so this one has changed nothing. */
  isSuperseded: z.boolean().optional(),
  version: versionVector,
  /** When it was committed, or else made (ISO 8601). */
  at: z.string().optional(),
});
export type WriteEffect = z.infer<typeof writeEffect>;

/** All requests of one call with one method and URL. */
const requestEffect = z.object({
  node: z.string(),
  method: z.string(),
  /** With the placeholders of secrets. */
  url: z.string(),
  /** `GET`, `HEAD` or `OPTIONS`. */
  isSafe: z.boolean(),
  /** Over all attempts, tries and retries. A recorded response that was used again does not count. */
  count: z.number(),
  /** How many of those a dry run has sent with the family's keys, by `hold.send`. */
  byDryRuns: z.number().optional(),
  /** An attempt has ended in the middle of the call, so `count` may be too low. */
  isLowerBound: z.boolean().optional(),
  /** As in `fetch.finished`. */
  outcomes: z.array(
    z.object({ status: z.number().optional(), error: z.string().optional(), count: z.number() }),
  ),
  /** How many of them had each `delivery`. */
  deliveries: z.record(z.enum(deliveries), z.number()).optional(),
  /** Its host is listed as harmless. */
  isHarmless: z.boolean().optional(),
  /** The runs that have sent it, oldest first. */
  invocations: z.array(z.string()),
  /**
   * The key of an unsafe request. `unproven`: it is unchanged so far, but nothing shows that a retry keeps
   * it. `unknown`: the request's record does not have its key.
   */
  idempotencyKey: z.enum(['constant', 'unproven', 'changed', 'none', 'unknown']).optional(),
  /** No checkpoint has followed it, so a retry makes its call again. */
  mayRepeat: z.boolean(),
});
export type RequestEffect = z.infer<typeof requestEffect>;

/** A request with an idempotency key. Its texts are cut after 2,000 characters. */
const keyedRequest = z.object({
  node: z.string(),
  method: z.string(),
  url: z.string(),
  idempotencyKey: z.string(),
  /** Absent if it is no text, or was not kept. */
  body: z.string().optional(),
  /** The status of its response. */
  status: z.number().optional(),
});

/** The request at which a run has stopped with `retry-does-not-fit`, beside the one that it does not fit. */
const requestMismatch = z.object({
  /**
   * `moved`: the same content under another key. `reused-key`: the reverse. `replaced`: a restarted call
   * made it in place of `earlier`. `unknown`: there is no `earlier`.
   */
  kind: z.string(),
  earlier: keyedRequest.optional(),
  stopped: keyedRequest,
  remedy: z.string(),
});
export type RequestMismatch = z.infer<typeof requestMismatch>;

export const invocationEffects = z.object({
  invocation: z.string(),
  /** The run's family, oldest first, as far as the history has it. */
  runs: z.array(
    z.object({
      invocation: z.string(),
      status: z.enum(['running', 'succeeded', 'failed', 'cancelled', 'suspended']),
      startedAt: z.string(),
      /** The node that its error names. */
      node: z.string().optional(),
    }),
  ),
  /**
   * For a run that has sent a request and needs attention: the keys that it has read, and that another run
   * has written since it started. Each has its newest such write.
   */
  writtenSince: z.array(z.object({ key: z.string(), invocation: z.string() })).optional(),
  /** By this run and the earlier ones of its family, in the order of the commits. */
  committed: z.array(writeEffect),
  /** This run's writes that nobody has seen or will see: the last one of each key. */
  dropped: z.array(writeEffect),
  /** The requests of the whole family. Those for which a retry asks come first. */
  requests: z.array(requestEffect),
  mismatch: requestMismatch.optional(),
  /** The entries beyond the first 200 of each list. */
  omitted: z.object({ committed: z.number(), dropped: z.number(), requests: z.number() }),
  /** One sentence each: why there may be more writes, or more requests, than the lists have. */
  unknown: z.object({ writes: z.string().optional(), requests: z.string().optional() }),
});
export type InvocationEffects = z.infer<typeof invocationEffects>;

/** Whether a retry may make the other service act a second time. */
export const isRiskyToRepeat = ({
  isSafe,
  isHarmless,
  mayRepeat,
  idempotencyKey,
}: RequestEffect): boolean =>
  mayRepeat && !isSafe && isHarmless !== true && idempotencyKey !== 'constant';

/** Whether a person has to confirm a retry. An unknown request counts as a risky one. */
export const retryAsksFirst = ({ requests, unknown }: InvocationEffects): boolean =>
  unknown.requests !== undefined || requests.some(isRiskyToRepeat);

export const getEffectsRoute = route('GET', '/invocations/{id}/effects', invocationEffects);
