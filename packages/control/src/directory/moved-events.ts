/**
 * Rewrites the node paths in an event to their current names, because a moved run is shown with the newest
 * DAG.
 */
import type { EventRecord } from '@stormglass/contract';
import { movedPath, type NodeMoves } from '@stormglass/core';
import type { RunMove } from '../protocol/accepted-records.ts';

function withPaths(event: EventRecord, moves: NodeMoves): EventRecord {
  const pathOf = (path: string): string => movedPath(path, moves);
  if (event.kind === 'invocation.started') {
    const places = Object.entries(event.schedule).map(([node, at]) => [pathOf(node), at] as const);
    return { ...event, schedule: Object.fromEntries(places) };
  }
  if (event.kind === 'invocation.suspended')
    return { ...event, waits: event.waits.map((wait) => ({ ...wait, node: pathOf(wait.node) })) };
  if (event.kind === 'function.triggered')
    return { ...event, from: pathOf(event.from), to: pathOf(event.to) };
  return 'node' in event && event.node !== undefined
    ? { ...event, node: pathOf(event.node) }
    : event;
}

/**
 * @param pieces the JSON text of the trace's events. Those with `of` belong to other runs.
 */
export function eventsAfterMoves(
  pieces: readonly string[],
  all: readonly RunMove[] = [],
): readonly string[] {
  const renames = all.flatMap(({ segment, renamed }) =>
    renamed ? { segment, moves: new Map(renamed) } : [],
  );
  if (renames.length === 0) return pieces;
  const events: readonly EventRecord[] = JSON.parse(pieces.join(''));
  const moved = events.map((event) => {
    if ('of' in event) return event;
    const own = ('segment' in event ? event.segment : undefined) ?? 1;
    return renames.reduce(
      (last, { segment, moves }) => (own < segment ? withPaths(last, moves) : last),
      event,
    );
  });
  return [JSON.stringify(moved)];
}
