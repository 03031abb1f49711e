/**
 * An event as a role emits it. A read carries facts only: its sentence is added where the event is
 * read, because most events never are.
 */
import * as z from 'zod';
import { cacheRead } from './cache-events.ts';
import { becauseOf } from './read-sentences.ts';
import { runtimeEvent, type EventKind, type RuntimeEvent } from './runtime-event.ts';

const emittedRead = cacheRead.extend({ because: z.string().optional() });

export type EmittedEvent =
  | Exclude<RuntimeEvent, { kind: 'cache.read' }>
  | z.infer<typeof emittedRead>;

/** Keep the JSON itself: zod leaves out a dictionary entry named `__proto__`. */
export const isEmittedEvent = (json: unknown, kind: EventKind): json is EmittedEvent =>
  (kind === 'cache.read' ? emittedRead : runtimeEvent).safeParse(json).data?.kind === kind;

/** The event as the stream and traces show it. */
export const publicEventOf = (event: EmittedEvent): RuntimeEvent =>
  event.kind === 'cache.read' ? { ...event, because: event.because ?? becauseOf(event) } : event;
