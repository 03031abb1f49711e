/**
 * The union of all events that roles emit, and the flat record that the log makes of each.
 */
import * as z from 'zod';
import {
  cacheEvicted,
  cachePinned,
  cacheRead,
  cacheRefused,
  cacheReleased,
  cacheUpdate,
  cacheWrite,
} from './cache-events.ts';
import { envelope } from './envelope.ts';
import { fetchFinished } from './fetch-events.ts';
import {
  functionDeferred,
  functionFinished,
  functionRetried,
  functionSkipped,
  functionStarted,
  functionTriggered,
} from './function-events.ts';
import {
  commitRefused,
  invocationCommitted,
  invocationFinished,
  invocationResumed,
  invocationStarted,
  invocationSuspended,
} from './invocation-events.ts';
import {
  clusterChanged,
  eventsOmitted,
  keysListed,
  keysQueried,
  logLine,
  messageReceived,
  messageSent,
  planMade,
} from './other-events.ts';
import { storageGossip, storageMerged, storageReplicated } from './storage-events.ts';

const runtimeEvents = [
  invocationStarted,
  commitRefused,
  invocationSuspended,
  invocationResumed,
  invocationCommitted,
  invocationFinished,
  functionStarted,
  functionFinished,
  functionTriggered,
  functionSkipped,
  functionRetried,
  functionDeferred,
  cacheRead,
  cacheRefused,
  cacheWrite,
  cacheUpdate,
  cacheEvicted,
  cachePinned,
  cacheReleased,
  storageMerged,
  storageGossip,
  storageReplicated,
  messageSent,
  messageReceived,
  fetchFinished,
  keysListed,
  keysQueried,
  logLine,
  eventsOmitted,
  clusterChanged,
  planMade,
] as const;

export const runtimeEvent = z.discriminatedUnion('kind', runtimeEvents);
export type RuntimeEvent = z.infer<typeof runtimeEvent>;
export type EventKind = RuntimeEvent['kind'];
export const eventKinds: readonly EventKind[] = runtimeEvents.map(
  (schema) => schema.shape.kind.value,
);

/**
 * An event with the time it happened, not yet in the log. `at` in microseconds since the cluster
 * started.
 */
export interface TimedEvent<Event = RuntimeEvent> {
  readonly at: number;
  readonly event: Event;
}

export const eventRecord = z.intersection(runtimeEvent, z.object(envelope));
export type EventRecord = RuntimeEvent & { readonly seq: number; readonly at: number };
