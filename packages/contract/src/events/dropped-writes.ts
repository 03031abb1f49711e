/**
 * Finds the writes that failed calls and `rollbackOn4xx` have undone. Whatever reads a trace must treat them
 * as never made.
 */
import type { VersionVector } from '../values/version-vector.ts';
import type { RuntimeEvent } from './runtime-event.ts';

type Of<Kind extends RuntimeEvent['kind']> = Extract<RuntimeEvent, { kind: Kind }>;
type Write = Pick<
  Of<'cache.write'>,
  'invocation' | 'segment' | 'attempt' | 'node' | 'key' | 'version'
>;

const isAtOrBelow = (path: string, outer: string): boolean =>
  path.startsWith(outer) && ['', '/', '['].includes(path.charAt(outer.length));

const isCovered = (version: VersionVector, by: VersionVector): boolean =>
  Object.entries(version).every(([writer, count]) => (by[writer] ?? 0) >= count);

/** Whether the end of a call drops this write, which came before it and was not dropped earlier. */
export function dropsWrite(finished: Of<'function.finished'>, write: Write): boolean {
  const { invocation, attempt, node = '', dropped, flushed = {} } = finished;
  if (dropped !== true || write.invocation !== invocation || write.attempt !== attempt)
    return false;
  // A checkpoint has committed the writes of earlier segments.
  if (write.segment !== finished.segment) return false;
  if (!isAtOrBelow(write.node ?? '', node)) return false;
  const durable = Object.hasOwn(flushed, write.key) ? flushed[write.key] : undefined;
  return durable === undefined || !isCovered(write.version, durable);
}

/** The `cache.write` events whose writes were dropped. The events are in the order of the log. */
export function droppedWritesOf<Event extends RuntimeEvent>(events: readonly Event[]): Set<Event> {
  const dropped = new Set<Event>();
  if (!events.some((event) => 'dropped' in event)) return dropped;
  /** The writes not yet judged, by attempt and by their path and each path above it. */
  const below = new Map<string, { readonly event: Event; readonly write: Write }[]>();
  const rolledBack = new Set<string>();
  for (const event of events) {
    const known: RuntimeEvent = event;
    if (known.kind === 'cache.write') {
      const { invocation, attempt, node = '' } = known;
      for (const { index } of `${node}/`.matchAll(/[/[]/gu)) {
        const place = `${invocation}.${attempt}.${node.slice(0, index)}`;
        const writes = below.get(place) ?? [];
        writes.push({ event, write: known });
        below.set(place, writes);
      }
    } else if (known.kind === 'function.finished' && known.dropped === true) {
      const place = `${known.invocation}.${known.attempt}.${known.node}`;
      for (const earlier of below.get(place) ?? [])
        if (dropsWrite(known, earlier.write)) dropped.add(earlier.event);
      below.delete(place);
    } else if (known.kind === 'invocation.finished' && known.dropped === true)
      rolledBack.add(known.invocation);
  }
  if (rolledBack.size > 0)
    for (const write of unmergedWritesOf(events, rolledBack)) dropped.add(write);
  return dropped;
}

function unmergedWritesOf<Event extends RuntimeEvent>(
  events: readonly Event[],
  runs: ReadonlySet<string | undefined>,
): Event[] {
  const known: readonly RuntimeEvent[] = events;
  const merges = Map.groupBy(
    known.filter((one) => one.kind === 'storage.merged'),
    ({ invocation, key }) => `${invocation} ${key}`,
  );
  const isUnmerged = ({ invocation, key, version }: Write): boolean =>
    runs.has(invocation) &&
    merges.get(`${invocation} ${key}`)?.some(({ incoming }) => isCovered(version, incoming)) !==
      true;
  return events.filter((event: RuntimeEvent) => event.kind === 'cache.write' && isUnmerged(event));
}
