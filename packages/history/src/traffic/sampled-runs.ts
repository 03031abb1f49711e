/** The events of a few runs, in the short form from which the studio moves its marks. */
import type { EventKind, EventRecord, SampledEvent, SampledRun } from '@stormglass/contract';
import { isNestedPath, type Key, topNodeOf } from '@stormglass/core';
import type { BlockStore } from '../store/block-store.ts';
import { blocksOfRuns, eventsOfRunsIn, type LocatedRun } from '../store/stored-events.ts';

/** The most reads that are shown of each node, and the most keys that it writes. */
const ACCESSES_MAX = { 'cache.read': 2, 'cache.write': 10 };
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

/**
 * The events that a viewer gets. A commit is kept once, and only with its write.
 * @param isJudged the key's updates may turn out to be lost, so its writes are kept beyond every limit
 */
export function shownEventsOf(
  events: readonly SampledEvent[],
  isJudged: (key: Key) => boolean,
): SampledEvent[] {
  const counts = new Map<string, number>();
  /** By key, the nodes whose write is shown and not yet committed. */
  const writers = new Map<Key, Set<string>>();
  const shown: SampledEvent[] = [];
  const isShown = (event: SampledEvent): boolean => {
    if (event.kind === 'function.triggered') return shown.length < EVENTS_MAX;
    if (event.kind === 'storage.merged') return writers.delete(event.key);
    const { kind, node, key } = event;
    if (kind === 'cache.write' && writers.get(key)?.has(node) === true) return false;
    const count = (counts.get(`${kind} ${node}`) ?? 0) + 1;
    counts.set(`${kind} ${node}`, count);
    const hasRoom = count <= ACCESSES_MAX[kind] && shown.length < EVENTS_MAX;
    if (kind === 'cache.read') return hasRoom;
    if (!hasRoom && !isJudged(key)) return false;
    writers.set(key, new Set(writers.get(key)).add(node));
    return true;
  };
  for (const event of events) if (isShown(event)) shown.push(event);
  return shown;
}

/** All their events in the short form. Leaves out the runs whose last event the history lacks. */
export function sampledRunsOf(store: BlockStore, runs: readonly LocatedRun[]): SampledRun[] {
  const ids = new Set(runs.map(({ run }) => run.id));
  const events = blocksOfRuns(store, runs)
    .toSorted((a, b) => a - b)
    .flatMap((block) => eventsOfRunsIn(store, block, ids, KINDS));
  return [...ids].flatMap((invocation) => {
    const own = events.filter((event) => event.invocation === invocation);
    if (!own.some(({ kind }) => kind === 'invocation.finished')) return [];
    return { invocation, events: own.flatMap((event) => shortOf(event.record()) ?? []) };
  });
}
