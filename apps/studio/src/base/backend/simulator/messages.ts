/**
 * The messages between the studio and a simulator worker. Replies travel as JSON text, so that they can
 * hold nothing but plain data.
 */
import type { Experiment, PlayOptions, SearchOptions } from '@stormglass/contract/lab';
import * as z from 'zod';

/** How often a working thread shows that it is not caught in a loop. */
export const HEARTBEAT_MS = 250;
export const REPLY_LENGTH_MAX = 32_000_000;

export type WorkerRequest =
  | { readonly type: 'play'; readonly experiment: Experiment; readonly options: PlayOptions }
  | { readonly type: 'judge'; readonly experiment: Experiment }
  | { readonly type: 'search'; readonly experiment: Experiment; readonly options: SearchOptions };

/** Asks the worker to end its search after the current way. */
export const STOP = { type: 'stop' } as const;

const userCode = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('function'), name: z.string().max(64) }),
  z.object({ kind: z.literal('rule') }),
]);
export type UserCode = z.infer<typeof userCode>;

export const workerReply = z.discriminatedUnion('type', [
  z.object({ type: z.literal('alive') }),
  z.object({ type: z.literal('entering'), code: userCode }),
  z.object({ type: z.literal('progress'), value: z.unknown() }),
  z.object({ type: z.literal('done'), value: z.unknown() }),
  z.object({ type: z.literal('failed'), detail: z.string() }),
]);
export type WorkerReply = z.infer<typeof workerReply>;
