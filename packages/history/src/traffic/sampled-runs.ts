/** The events of a few runs, in the short form from which the studio moves its marks. */
import type { EventKind, EventRecord, SampledEvent, SampledRun } from '@stormglass/contract';
import { isNestedPath, topNodeOf } from '@stormglass/core';
import type { BlockStore } from '../store/block-store.ts';
import { blocksOfRuns, eventsOfRunsIn, type LocatedRun } from '../store/stored-events.ts';

/** The most reads, and the most writes, that are kept of each node. */
const ACCESSES_MAX = 2;
const EVENTS_MAX = 400;

const KINDS: ReadonlySet<string> = new Set<EventKind>([
  'cache.read',
  'cache.write',
  'function.triggered',
  'invocation.finished',
  'storage.merged',
]);

function shortOf(record: EventRecord): SampledEvent | undefined {
  const { seq } = record;
  if (record.kind === 'function.triggered') {
    const { kind, from, to, taken, edges } = record;
    return taken === false || isNestedPath(from) ? undefined : { seq, kind, from, to, edges };
  }
  if (record.kind === 'storage.merged') return { seq, kind: record.kind, key: record.key };
  if (record.kind !== 'cache.read' && record.kind !== 'cache.write') return undefined;
  if (record.node === undefined) return undefined;
  const access = { seq, node: topNodeOf(record.node), worker: record.worker, key: record.key };
  return record.kind === 'cache.read'
    ? { ...access, kind: record.kind, outcome: record.outcome }
    : { ...access, kind: record.kind };
}

/** A commit is kept once, and only with its write. */
function shortened(records: readonly EventRecord[]): SampledEvent[] {
  const counts = new Map<string, number>();
  const written = new Set<string>();
  return records
    .flatMap((record) => shortOf(record) ?? [])
    .filter((event) => {
      if (event.kind === 'function.triggered') return true;
      if (event.kind === 'storage.merged') return written.delete(event.key);
      const name = `${event.kind} ${event.node}`;
      const count = (counts.get(name) ?? 0) + 1;
      counts.set(name, count);
      if (count <= ACCESSES_MAX && event.kind === 'cache.write') written.add(event.key);
      return count <= ACCESSES_MAX;
    })
    .slice(0, EVENTS_MAX);
}

/** Leaves out the runs whose last event the history lacks. */
export function sampledRunsOf(store: BlockStore, runs: readonly LocatedRun[]): SampledRun[] {
  const ids = new Set(runs.map(({ run }) => run.id));
  const events = blocksOfRuns(store, runs)
    .toSorted((a, b) => a - b)
    .flatMap((block) => eventsOfRunsIn(store, block, ids, KINDS));
  return [...ids].flatMap((invocation) => {
    const own = events.filter((event) => event.invocation === invocation);
    if (!own.some(({ kind }) => kind === 'invocation.finished')) return [];
    return { invocation, events: shortened(own.map((event) => event.record())) };
  });
}
