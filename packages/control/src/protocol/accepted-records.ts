/**
 * The stored records of an accepted invocation: its request or answer, and the responses to its `fetch`.
 */
import { allLevels } from '@stormglass/core';
import {
  type ResponseRecord,
  storedAnswer,
  storedDag,
  storedFunction,
  storedIdentity,
} from '@stormglass/runtime';
import * as z from 'zod';

const storedArgument = z.union([z.object({ value: z.string() }), z.object({ ref: z.string() })]);
export const storedArguments = z.map(z.string(), z.map(z.string(), storedArgument));

/** The fields that the stored request has in common with its assignment to a machine. */
export const trialFields = {
  definitions: z
    .object({ functions: z.array(storedFunction), dags: z.array(storedDag) })
    .optional(),
  isDryRun: z.boolean().optional(),
  keepsResults: z.boolean().optional(),
};

const target = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('dag'), dag: storedDag }),
  z.object({ kind: z.literal('function'), name: z.string() }),
]);

export const acceptedInvocation = z.object({
  id: z.string(),
  /** The DAG or function at the time of the request. */
  target,
  /** Milliseconds since 1970. */
  startedAtMs: z.number(),
  consistency: z.enum(allLevels),
  trigger: z.string().optional(),
  /** These two outlast `request`, for the history. */
  draft: z.object({ sent: z.string(), details: z.string() }).optional(),
  isDryRun: z.boolean().optional(),
  /** Absent once the invocation has ended. */
  request: z
    .object({
      arguments: storedArguments,
      identity: storedIdentity,
      sessionToken: z.string().optional(),
      store: z.string().optional(),
      timeoutMs: z.number().optional(),
      trace: z.boolean(),
      traceparent: z.string().optional(),
      ...trialFields,
    })
    .optional(),
  answer: storedAnswer.optional(),
  /** The next three are for the history; earlier releases omit them. `arguments` is saved with the answer. */
  program: z.string().optional(),
  ordinal: z.number().optional(),
  arguments: storedArguments.optional(),
});
export type AcceptedInvocation = z.infer<typeof acceptedInvocation>;

export const storedResponse: z.ZodType<ResponseRecord> = z.object({
  key: z.string(),
  ordinal: z.number(),
  outcome: z.discriminatedUnion('type', [
    z.object({
      type: z.literal('response'),
      status: z.number(),
      statusText: z.string(),
      url: z.string(),
      isRedirected: z.boolean(),
      headers: z.array(z.tuple([z.string(), z.string()])),
      body: z.string(),
      isBase64Encoded: z.boolean(),
      bytes: z.number(),
    }),
    z.object({ type: z.literal('error'), code: z.string(), message: z.string() }),
  ]),
});
