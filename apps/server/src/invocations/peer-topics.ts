/**
 * The calls about invocations between controller and machines (docs/protocol.md#the-controller).
 */
import { allLevels } from '@stormglass/core';
import { storedCodec } from '@stormglass/node';
import {
  earlierAttempts,
  readableSecrets,
  storedAnswer,
  storedIdentity,
} from '@stormglass/runtime';
import * as z from 'zod';
import { ignoreUnreachable } from '@stormglass/control';
import { within } from '../event-log/within.ts';
import { storedArguments, trialFields } from './durable-queue.ts';

export const TOPICS = {
  /** To the controller: a {@link runBatch}. */
  ended: 'runs.ended',
  /** To a machine: a {@link runningQuery}. Answered with run records, once those of ended runs are sent. */
  running: 'runs.running',
  /** To a machine: an id. Answered when that synchronous invocation has ended. */
  settled: 'runs.settled',
  /** To a machine: the id of a synchronous invocation. */
  cancel: 'runs.cancel',
  /** To a machine: an {@link assignment}. Answered with its answer, or `null` if the scheduler is full. */
  assign: 'accepted.assign',
  /** To a machine. Answered with the ids of the accepted invocations that it runs. */
  assigned: 'accepted.assigned',
  /** To a machine: the id of an accepted invocation. */
  cancelAssigned: 'accepted.cancel',
  /** To the controller: the id of an accepted invocation. Answered with its recorded responses. */
  loadResponses: 'responses.load',
  /** To the controller: a response of an accepted invocation. Answered when it is durable. */
  saveResponse: 'responses.save',
  /** To the controller: a response for the history. */
  archiveResponse: 'responses.archive',
} as const;

export const runBatch = z.object({
  /** Records in their stored form. */
  runs: z.string(),
  /** The ids of those for which `isDuplicate` holds. */
  duplicates: z.array(z.string()),
  /** A controller may have received the batch already. */
  isRepeated: z.boolean(),
  /** Runs for which the machine had no room while it waited for a controller. */
  lost: z.number(),
});

export const runningQuery = z.object({
  /** Only this run, with all of its arguments. */
  id: z.string().nullish(),
  /** By default they are cut as in a list. */
  hasWholeArguments: z.boolean().nullish(),
});

const assignment = z.object({
  invocation: z.string(),
  target: z.union([z.object({ dag: z.string() }), z.object({ function: z.string() })]),
  arguments: storedArguments,
  identity: storedIdentity,
  consistency: z.enum(allLevels).optional(),
  sessionToken: z.string().optional(),
  store: z.string().optional(),
  timeoutMs: z.number().optional(),
  trace: z.boolean(),
  traceparent: z.string().optional(),
  ...trialFields,
  /** The controller sends it again after a fault of the platform. Earlier releases do not. */
  isAccepted: z.boolean().optional(),
  earlier: earlierAttempts.optional(),
  secrets: readableSecrets.optional(),
  /** Another machine had it, and may have committed it. */
  isRepeated: z.boolean(),
  /** It was cancelled while no machine could be told. */
  isCancelled: z.boolean(),
  /** The controller has responses to requests that it sent before. */
  hasResponses: z.boolean().optional(),
});
export type Assignment = z.infer<typeof assignment>;

/** These two hold maps, so they travel in the encoding of records. */
export const assignmentCodec = storedCodec((value) => assignment.parse(value));
export const answerCodec = storedCodec((value) => storedAnswer.parse(value));
export const encoded = z.instanceof(Uint8Array);

/** The time that a question waits for a machine that hangs. */
const PEER_TIMEOUT_MS = 2_000;

/** Resolves with `undefined` if the machine cannot be reached, or does not answer in time. */
export function unlessSilent<T>(answer: Promise<T>): Promise<T | undefined> {
  return within(PEER_TIMEOUT_MS, answer.catch(ignoreUnreachable));
}
