/**
 * An event as a role emits it. A read carries facts only: its sentence is added where the event is
 * read, because most events never are. So is the `held` of a plain hit, which is always the same.
 */
import type * as z from 'zod';
import { cacheRead } from './cache-events.ts';
import { becauseOf } from './read-sentences.ts';
import { runtimeEvent, type EventKind, type RuntimeEvent } from './runtime-event.ts';

const emittedRead = cacheRead.partial({ because: true, held: true });

export type EmittedEvent =
  | Exclude<RuntimeEvent, { kind: 'cache.read' }>
  | z.infer<typeof emittedRead>;

/** Keep the JSON itself: zod leaves out a dictionary entry named `__proto__`. */
export const isEmittedEvent = (json: unknown, kind: EventKind): json is EmittedEvent =>
  (kind === 'cache.read' ? emittedRead : runtimeEvent).safeParse(json).data?.kind === kind;

/** The event as the stream and traces show it. */
export function publicEventOf(event: EmittedEvent): RuntimeEvent {
  if (event.kind !== 'cache.read') return event;
  const { held = [{ source: 'local', verdict: 'served' }] } = event;
  const read = { ...event, held };
  return { ...read, because: event.because ?? becauseOf(read) };
}
