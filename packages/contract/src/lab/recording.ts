/**
 * The facts of a recorded run that the engine needs to repeat it. None of them answers a read.
 */
import * as z from 'zod';
import type { EventRecord } from '../events/runtime-event.ts';
import { versionVector } from '../values/version-vector.ts';

/** The state of a worker's clocks at one write of the main run. */
export const writeStamp = z.object({
  node: z.string(),
  key: z.string(),
  /** The wall time, as a hybrid timestamp. */
  timestamp: z.number().int().min(0),
  dot: z.object({ writer: z.string(), counter: z.number().int().min(1) }).optional(),
});
export type WriteStamp = z.infer<typeof writeStamp>;

/** A point that the play must reach next. The engine finds the steps to it, since some leave no event. */
export const cue = z.discriminatedUnion('kind', [
  /** The node has had so many call events in this attempt. */
  z.object({ kind: z.literal('call'), attempt: z.number(), node: z.string(), events: z.number() }),
  /** The attempt has begun, probably at the request of one of `nodes`. */
  z.object({ kind: z.literal('attempt'), attempt: z.number(), nodes: z.array(z.string()) }),
  /** The updates of the key up to this version have reached the worker. */
  z.object({
    kind: z.literal('push'),
    key: z.string(),
    worker: z.string(),
    version: versionVector,
  }),
  z.object({ kind: z.literal('line'), line: z.string() }),
  z.object({ kind: z.literal('end') }),
]);
export type Cue = z.infer<typeof cue>;

const callKinds = [
  'function.started',
  'cache.read',
  'cache.write',
  'keys.listed',
  'keys.queried',
  'message.sent',
  'message.received',
  'fetch.finished',
  'function.finished',
] as const;
export type CallEvent = Extract<EventRecord, { kind: (typeof callKinds)[number] }>;

/** Whether the event shows that a call has progressed by itself. */
export const isCallEvent = (record: EventRecord): record is CallEvent =>
  record.kind === 'function.finished'
    ? record.status !== 'cancelled'
    : callKinds.some((kind) => kind === record.kind);
