/**
 * The conversation between the calls of a replay and the server that has its recording
 * (docs/internals/runs.md#replays). A replayed call reaches no cache, store or service: each of its requests
 * becomes a step, which the server answers.
 */
import * as z from 'zod';
import { responseRules } from '../../schemas/response-rules.ts';
import { failure } from './failure.ts';
import { fetchOutcome, fetchRequest, streamMode } from './outbound.ts';

/** The settings of an attempt that change what its calls do, and that the run's record lacks. */
export const replayedSettings = z.object({
  ...responseRules,
  store: z.string().optional(),
  timeoutMs: z.number().optional(),
  isOfEndpoint: z.boolean().optional(),
  stream: streamMode.optional(),
  isSequential: z.literal(true).optional(),
});
export type ReplayedSettings = z.infer<typeof replayedSettings>;

const texts = z.record(z.string(), z.string());

const deferredRequest = z.object({
  operation: z.enum(['start', 'resume', 'cancel']),
  target: z.string(),
  arguments: texts,
  startAt: z.string().optional(),
  takesFailed: z.literal(true).optional(),
});
export type DeferredRequest = z.infer<typeof deferredRequest>;

/** Keys have their local names, and values are JSON text. */
const replayStep = z.discriminatedUnion('type', [
  /** `name` is the call's path with its tries. */
  z.object({ type: z.literal('begin'), name: z.string(), function: z.string(), arguments: texts }),
  z.object({ type: z.literal('end'), value: z.string().optional(), failure: failure.optional() }),
  z.object({
    type: z.literal('read'),
    keys: z.array(z.string()).readonly(),
    wants: z.enum(['value', 'siblings', 'expiry']),
  }),
  z.object({
    type: z.literal('query'),
    method: z.enum(['list', 'query', 'count']),
    options: z.string(),
  }),
  z.object({
    type: z.literal('write'),
    key: z.string(),
    operation: z.enum(['put', 'delete', 'merge']),
    /** A merge has its operand here. */
    value: z.string().optional(),
    ttlMs: z.number().optional(),
    isUpdate: z.boolean().optional(),
    /** The put of an update keeps the expiry of the value that it has read. */
    keepsExpiry: z.boolean().optional(),
  }),
  z.object({ type: z.literal('fetch'), request: fetchRequest }),
  /** The call has waited for a response for longer than the run did. */
  z.object({ type: z.literal('overdue'), method: z.string(), url: z.string() }),
  z.object({ type: z.literal('defer'), request: deferredRequest }),
  /** After a commit, unlike after a flush, the call reads from the store again. */
  z.object({ type: z.enum(['flush', 'commit']) }),
  z.object({ type: z.literal('send'), to: z.string(), message: z.string() }),
  z.object({ type: z.literal('recv'), timeoutMs: z.number().optional() }),
  /** A part of a streamed response. The texts of its parts are compared after concatenation. */
  z.object({ type: z.literal('chunk'), text: z.string() }),
  z.object({ type: z.literal('link'), path: z.string() }),
  /** `terms` has the wait's settings and ports. */
  z.object({ type: z.literal('wait'), terms: z.string() }),
]);
export type ReplayStep = z.infer<typeof replayStep>;

export const replayAsk = z.object({
  type: z.literal('replay'),
  /** Unique in the attempt. A step with an effect is kept in the session under this receipt. */
  id: z.string(),
  /** The receipts of the call's session, unless only the call's own steps have added to them. */
  sees: z.array(z.string()).readonly().optional(),
  step: replayStep,
});
export type ReplayAsk = z.infer<typeof replayAsk>;

/** How the recorded call knew itself. */
const recordedCall = z.object({
  /** The id of its segment. */
  invocation: z.string(),
  /** Its `cloud.id`. */
  address: z.string(),
  /** Its readings of the clock. */
  clock: z.array(z.tuple([z.number(), z.number()]).readonly()).readonly(),
});
export type RecordedCall = z.infer<typeof recordedCall>;

export const replayAnswer = z.discriminatedUnion('status', [
  z.object({ status: z.literal('begun'), call: recordedCall }),
  z.object({ status: z.literal('values'), values: z.array(z.string().optional()).readonly() }),
  z.object({ status: z.enum(['done', 'none']) }),
  /** The call gets the outcome after `delayMs`, as in the run. */
  z.object({ status: z.literal('fetched'), outcome: fetchOutcome, delayMs: z.number() }),
  /** The recorded call aborted the request, or ended before its response. After `delayMs` it is overdue. */
  z.object({ status: z.literal('unanswered'), delayMs: z.number() }),
  z.object({ status: z.literal('message'), from: z.string(), message: z.string() }),
  z.object({ status: z.literal('misused'), detail: z.string() }),
  z.object({ status: z.literal('refused'), failure }),
  z.object({ status: z.literal('waited'), value: z.string().optional(), isTimedOut: z.boolean() }),
]);
export type ReplayAnswer = z.infer<typeof replayAnswer>;

/** A step may come more than once. A step that ends the replay is never answered. */
export type ReplayListener = (
  asked: ReplayAsk & { readonly attempt: number; readonly path: string },
) => Promise<ReplayAnswer>;
