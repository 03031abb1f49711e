/**
 * Closes (compresses and indexes) a machine's batch of events, and opens a group of closed batches when
 * somebody reads it.
 */
import { type LogEntry, readCountsOf, type ReadOutcome } from '@stormglass/contract';
import type { InvocationId, MachineId, StorageId } from '@stormglass/core';
import type { ClosedEvents } from '../protocol/closed-batches.ts';
import { machineOfInvocation, periodOfInvocation } from '../protocol/invocation-id.ts';
import { isEntry, type LogItem, readItems, writeItems } from '../protocol/log-items.ts';
import { inCausalOrder } from './causal-order.ts';

/** The history's functions for compressing and indexing events. */
export interface EventPacker {
  readonly compress: (text: string) => Uint8Array;
  readonly decompress: (bytes: Uint8Array) => string;
  readonly termsOf: (entries: readonly LogEntry[]) => Uint8Array;
}

export interface ClosedBatch {
  readonly machine: MachineId;
  readonly incarnation: number;
  readonly closed: ClosedEvents;
}

/** A set of batches in which every event's causes are either in the set or earlier in the log. */
export interface ClosedGroup {
  readonly batches: readonly ClosedBatch[];
  /** The number of events, and their characters. */
  readonly count: number;
  readonly length: number;
  /** Decodes the events, which takes time proportional to their number. */
  readonly open: () => readonly LogEntry[];
}

/** Whether the controller acts on the event, or has to pass it to another space's log. */
export const concernsController = ({ kind, space }: LogEntry): boolean =>
  space !== undefined ||
  kind === 'cluster.changed' ||
  kind === 'plan.made' ||
  kind === 'storage.replicated';

export function lastMarksOf(items: readonly LogItem[]): Pick<ClosedEvents, 'sent' | 'received'> {
  let sent = 0;
  const received = new Map<MachineId, ClosedEvents['received'][number]>();
  for (const item of items) {
    if (isEntry(item)) continue;
    if (item.type === 'sent') sent = item.mark;
    else received.set(item.machine, item);
  }
  return { sent, received: [...received.values()] };
}

function isFirstStart(entry: LogEntry): boolean {
  const event = entry.event();
  return event.kind === 'invocation.started' && event.attempt === 1 && event.segment === undefined;
}

function crossingRunsOf(entries: readonly LogEntry[]): Pick<ClosedEvents, 'begun' | 'ended'> {
  /** For each run, whether this batch contains the start of its first attempt. */
  const begun = new Map<InvocationId, boolean>();
  const ended: InvocationId[] = [];
  for (const entry of entries) {
    const { kind, invocation } = entry;
    if (invocation === undefined) continue;
    if (kind === 'invocation.started' && !begun.has(invocation))
      begun.set(invocation, isFirstStart(entry));
    if (kind !== 'invocation.finished') continue;
    if (begun.get(invocation) !== true) ended.push(invocation);
    begun.delete(invocation);
  }
  return { begun: [...begun.keys()], ended };
}

const OUTCOMES = ['hit', 'miss', 'upstream'] as const;

/** Reads by worker and merges by storage node, which images show. */
export class AccessTotals {
  readonly #reads: Record<ReadOutcome, Map<string, number>> = {
    hit: new Map(),
    miss: new Map(),
    upstream: new Map(),
  };
  readonly #merges = new Map<StorageId, number>();

  addReads(worker: string, outcome: ReadOutcome, count: number): void {
    const counts = this.#reads[outcome];
    counts.set(worker, (counts.get(worker) ?? 0) + count);
  }

  addMerges(storage: StorageId, count: number): void {
    this.#merges.set(storage, (this.#merges.get(storage) ?? 0) + count);
  }

  rows(): Pick<ClosedEvents, 'reads' | 'merges'> {
    const reads = OUTCOMES.flatMap((outcome) =>
      Array.from(this.#reads[outcome], ([worker, count]): ClosedEvents['reads'][number] => [
        worker,
        outcome,
        count,
      ]),
    );
    return { reads, merges: [...this.#merges] };
  }
}

/** The data that an image needs about events that it skips. */
export type Outline = Pick<ClosedEvents, 'reads' | 'merges' | 'begun' | 'ended'>;

export function outlineOf(entries: readonly LogEntry[]): Outline {
  const totals = new AccessTotals();
  for (const { read, mergedAt, count, line, worker = '' } of entries) {
    const counts = line && readCountsOf(line.letters);
    if (counts !== undefined)
      for (const outcome of OUTCOMES)
        if (counts[outcome] > 0) totals.addReads(worker, outcome, counts[outcome]);
    if (read !== undefined) totals.addReads(read.worker, read.outcome, count);
    if (mergedAt !== undefined) totals.addMerges(mergedAt, count);
  }
  return { ...crossingRunsOf(entries), ...totals.rows() };
}

export function closeEvents(
  items: readonly LogItem[],
  self: MachineId,
  packer: EventPacker,
): ClosedEvents {
  const entries = items.filter(isEntry);
  const runs = new Set<InvocationId>();
  let [count, length] = [0, 0];
  for (const entry of entries) {
    count += entry.count;
    length += entry.length;
    if (entry.invocation !== undefined) runs.add(entry.invocation);
  }
  return {
    bytes: packer.compress(writeItems(items)),
    terms: packer.termsOf(entries),
    periods: [...new Set([...runs].flatMap((id) => periodOfInvocation(id) ?? []))],
    hasGuests: runs.values().some((id) => machineOfInvocation(id) !== self),
    ...{ count, length, ...lastMarksOf(items), ...outlineOf(entries) },
  };
}

/** The events of a group, from its batches as they are stored. */
export const openBatches = (
  batches: readonly (Omit<ClosedBatch, 'closed'> & Pick<ClosedEvents, 'bytes'>)[],
  decompress: EventPacker['decompress'],
): readonly LogEntry[] =>
  inCausalOrder(batches.map((batch) => ({ ...batch, items: readItems(decompress(batch.bytes)) })));

export const groupOf = (
  batches: readonly ClosedBatch[],
  decompress: EventPacker['decompress'],
): ClosedGroup => ({
  batches,
  count: batches.reduce((sum, { closed }) => sum + closed.count, 0),
  length: batches.reduce((sum, { closed }) => sum + closed.length, 0),
  open: () =>
    openBatches(
      batches.map((batch) => ({ ...batch, bytes: batch.closed.bytes })),
      decompress,
    ),
});
