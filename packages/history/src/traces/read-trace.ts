/**
 * The trace of a run, put together from blocks.
 */
import type { EventRecord } from '@stormglass/contract';
import type { RunRecord, TraceText } from '@stormglass/control';
import type { Key, WorkerId } from '@stormglass/core';
import type { BlockStore } from '../store/block-store.ts';
import { WORKER_END_TERM } from '../store/block.ts';
import { othersOf } from './others-events.ts';
import { eventsOfRun, eventsWith, type StoredEvent } from '../store/stored-events.ts';

export interface Trace extends Omit<TraceText, 'events' | 'kinds'> {
  /** In the order of the log. */
  readonly events: readonly (EventRecord & { readonly of?: 'others' })[];
}

export function textOfTrace(trace: Trace, withKeys: boolean): TraceText {
  const own = trace.events.filter(({ of }) => of === undefined);
  const kinds = own.map(({ kind }) => kind);
  return withKeys
    ? { ...trace, kinds, events: JSON.stringify(trace.events) }
    : { epochMs: trace.epochMs, kinds, events: JSON.stringify(own) };
}

/** The keys that a run's own events name, for callers that need no more of a long trace. */
export interface TracedKeys {
  readonly keys: readonly Key[];
  /** Characters of the trace's JSON text; 0 if the run has no events. */
  readonly length: number;
}

export function keysOfTrace(trace: Trace): TracedKeys {
  const own = trace.events.filter(({ of }) => of === undefined);
  const keys = new Set(own.flatMap((record) => ('key' in record ? (record.key ?? []) : [])));
  return { keys: [...keys], length: own.length === 0 ? 0 : JSON.stringify(own).length };
}

/** Blocks with the end of a worker that are looked at, from the end of a run backwards. */
const WORKER_END_BLOCKS_MAX = 100;

/** A worker crashed or left. Its id may join again, with an empty cache. */
interface WorkerEnd {
  readonly isCrash: boolean;
  readonly event: StoredEvent;
  readonly worker: WorkerId;
}

/** Oldest first. */
function workerEndsIn(store: BlockStore, first: number, last: number): readonly WorkerEnd[] {
  return [...store.withTerm(WORKER_END_TERM, first, last).take(WORKER_END_BLOCKS_MAX)]
    .toReversed()
    .flatMap((block) => eventsWith(store, block, ' cluster.changed - {'))
    .flatMap((event) => {
      const record = event.record();
      return record.kind === 'cluster.changed'
        ? [{ event, worker: record.id, isCrash: record.change === 'worker-crashed' }]
        : [];
    });
}

/** Whether the attempt running at the time of the crash had a node or an item on that worker. */
function hasHit({ event, worker }: WorkerEnd, own: readonly StoredEvent[]): boolean {
  const last = own
    .findLast(({ kind, seq }) => seq < event.seq && kind.startsWith('invocation.'))
    ?.record();
  if (last?.kind !== 'invocation.started') return false;
  if (Object.values(last.schedule).some((place) => place.worker === worker)) return true;
  return own.some((ownEvent) => {
    if (ownEvent.kind !== 'function.started' || ownEvent.seq < last.seq || ownEvent.seq > event.seq)
      return false;
    const started = ownEvent.record();
    return started.kind === 'function.started' && started.worker === worker;
  });
}

const inLogOrder = (a: EventRecord, b: EventRecord): number => a.seq - b.seq;

/**
 * A run that waits may outlast the server's start, and with it the log. Its later events are counted on from
 * the earlier ones.
 */
function inOneLog(own: readonly StoredEvent[], first: StoredEvent): EventRecord[] {
  let { seq } = first;
  return own.map(({ record, epochMs, timeUs }) => {
    seq = epochMs === first.epochMs ? record().seq : seq + 1;
    return epochMs === first.epochMs
      ? record()
      : { ...record(), seq, at: first.record().at + timeUs - first.timeUs };
  });
}

export function readTrace(
  store: BlockStore,
  run: Pick<RunRecord, 'id' | 'firstBlock'>,
  withKeys: boolean,
): Trace {
  const own = eventsOfRun(store, run);
  const [first] = own;
  if (first === undefined) return { events: [] };
  const epochMs = first.epochMs + store.clocksOf(first.block).driftMs;
  const end = own.findLast(({ kind }) => kind === 'invocation.finished');
  const workerEnds = workerEndsIn(
    store,
    withKeys ? store.oldest : first.block,
    end?.block ?? store.newest,
  ).filter(({ event }) => event.epochMs === first.epochMs);
  const events = [
    ...inOneLog(own, first),
    ...workerEnds
      .filter((ended) => ended.isCrash && hasHit(ended, own))
      .map(({ event }) => ({ ...event.record(), invocation: run.id })),
  ];
  if (!withKeys) return { epochMs, events: events.toSorted(inLogOrder) };
  const cacheLostUs = new Map(
    workerEnds
      .filter(({ event }) => event.seq < first.seq)
      .map(({ event, worker }) => [worker, event.timeUs]),
  );
  const others = othersOf(store, own, { first, endUs: end?.timeUs ?? Infinity, cacheLostUs });
  const foreign = others.events.map(({ record }) => ({ ...record(), of: 'others' as const }));
  return {
    epochMs,
    events: [...events, ...foreign].toSorted(inLogOrder),
    before: others.before,
    othersOmitted: others.isTruncated ? true : undefined,
  };
}
