/**
 * The counts that the events of some runs give, by node, edge and key. Tallies add up.
 */
import { copyOfText } from '@stormglass/core';
import type { BlockStore } from '../store/block-store.ts';
import { DurationHistogram } from './duration-histogram.ts';
import {
  callsOf,
  dagCallsOf,
  judgeReads,
  type ReadKind,
  type RunActivity,
  tripOf,
  workerOf,
} from '../search/node-activity.ts';
import { keyTextOf, SIBLINGS_FIELD } from '../store/stored-events.ts';

/** The keys that the tally of one second keeps. A key that is never among them is not a hot one. */
const KEYS_MAX = 200;

/** The name under which a tally counts the calls of a DAG, beside those of functions. */
export const dagCallName = (name: string): string => `dags/${name}`;

export type ReadCounts = Record<ReadKind, number>;

interface NodeTally {
  calls: number;
  errors: number;
  readonly durations: DurationHistogram;
  readonly reads: ReadCounts;
}

/** With an index it names one edge, and without one all edges between the two nodes. */
export const edgeName = ({
  from,
  to,
  index,
}: {
  from: string;
  to: string;
  index?: number;
}): string => (index === undefined ? `${from} ${to}` : `${from} ${to} ${index}`);

const READ_KINDS = ['hit', 'miss', 'stale'] as const;

export function increase(counts: Map<string, number>, name: string, by: number): void {
  const count = counts.get(name);
  // A name may be a slice, which would keep its whole block in memory.
  counts.set(count === undefined ? copyOfText(name) : name, (count ?? 0) + by);
}

/** Equal counts are ordered by name, so that the rows of a list do not change places. */
export const largest = (counts: ReadonlyMap<string, number>, length: number) =>
  [...counts].toSorted(([a, m], [b, n]) => n - m || (a < b ? -1 : 1)).slice(0, length);

function putsOfReadKeys({ nodes, puts }: RunActivity): readonly string[] {
  if (puts.length === 0) return puts;
  const reads = [...nodes.values()].flatMap((node) => node.reads);
  const read = new Set(reads.map(({ event }) => keyTextOf(event)));
  return puts.filter((keyText) => read.has(keyText));
}

export class TrafficTally {
  readonly nodes = new Map<string, NodeTally>();
  /** Triggers by {@link edgeName}. */
  readonly edges = new Map<string, number>();
  /** Reads by the key's JSON text. */
  keys = new Map<string, number>();
  /** Puts of keys that the same run reads, by the key's JSON text. */
  puts = new Map<string, number>();
  /** Merges by the key's JSON text. */
  merges = new Map<string, number>();
  /** Refused commits and waits for a lock, by the key's JSON text. */
  contended = new Map<string, number>();
  /** Those waits in which no run that queued wrote the key. */
  onlyRead = new Map<string, number>();
  lockWaits = 0;
  readonly reads: ReadCounts = { hit: 0, miss: 0, stale: 0 };
  /** Reads by the worker whose cache was asked. */
  readonly caches = new Map<string, ReadCounts>();
  /** The hits that have spared a trip to the store, and the reads that have made one. */
  readonly spared = new DurationHistogram();
  readonly trips = new DurationHistogram();
  /** Calls and failed calls by the function's name. */
  readonly calls = new Map<string, number>();
  readonly errors = new Map<string, number>();
  /** Reads that met several siblings. */
  siblings = 0;
  /** The calls of `fetch`. */
  requests = 0;

  /** @param validated the runs at `serializable`, where no stale read has any effect but a restart */
  static of(
    store: BlockStore,
    activities: readonly RunActivity[],
    validated: ReadonlySet<string>,
  ): TrafficTally {
    const tally = new TrafficTally();
    const nodes = activities.flatMap((activity) => [...activity.nodes]);
    const kindOf = judgeReads(
      store,
      activities
        .filter(({ run }) => !validated.has(run.id))
        .flatMap((activity) => [...activity.nodes.values()]),
    );
    for (const [id, { calls, errors, durationsUs, reads }] of nodes) {
      const node = tally.#node(id);
      node.calls += calls;
      node.errors += errors;
      for (const durationUs of durationsUs) node.durations.add(durationUs);
      for (const read of reads) {
        const kind = kindOf(read);
        node.reads[kind] += 1;
        tally.reads[kind] += 1;
        tally.#cache(workerOf(read))[kind] += 1;
        if (read.event.text.includes(SIBLINGS_FIELD)) tally.siblings += 1;
        increase(tally.keys, keyTextOf(read.event), 1);
        const trip = tripOf(read);
        if (trip !== undefined) (trip.isSpared ? tally.spared : tally.trips).add(trip.durationUs);
      }
    }
    for (const edge of activities.flatMap(({ edges, branches }) => [...edges, ...branches]))
      increase(tally.edges, edgeName(edge), 1);
    for (const call of activities.flatMap(callsOf)) {
      increase(tally.calls, call.function, 1);
      if (call.hasFailed) increase(tally.errors, call.function, 1);
    }
    for (const call of activities.flatMap(dagCallsOf)) {
      increase(tally.calls, dagCallName(call.function), 1);
      if (call.hasFailed) increase(tally.errors, dagCallName(call.function), 1);
    }
    for (const keyText of activities.flatMap(putsOfReadKeys)) increase(tally.puts, keyText, 1);
    for (const keyText of activities.flatMap(({ merges }) => merges))
      increase(tally.merges, keyText, 1);
    for (const { requests } of activities) tally.requests += requests;
    for (const activity of activities) tally.#addContention(activity);
    tally.trim(KEYS_MAX);
    return tally;
  }

  /** @param weight the number of runs that each of the other tally's runs stands for */
  add(other: TrafficTally, weight: number): void {
    for (const [id, { calls, errors, durations, reads }] of other.nodes) {
      const node = this.#node(id);
      node.calls += calls * weight;
      node.errors += errors * weight;
      node.durations.addAll(durations, weight);
      for (const kind of READ_KINDS) node.reads[kind] += reads[kind] * weight;
    }
    for (const [worker, reads] of other.caches)
      for (const kind of READ_KINDS) this.#cache(worker)[kind] += reads[kind] * weight;
    for (const [name, calls] of other.edges) increase(this.edges, name, calls * weight);
    for (const [keyText, reads] of other.keys) increase(this.keys, keyText, reads * weight);
    for (const [keyText, puts] of other.puts) increase(this.puts, keyText, puts * weight);
    for (const [keyText, merges] of other.merges) increase(this.merges, keyText, merges * weight);
    for (const [keyText, count] of other.contended)
      increase(this.contended, keyText, count * weight);
    for (const [keyText, count] of other.onlyRead) increase(this.onlyRead, keyText, count * weight);
    this.lockWaits += other.lockWaits * weight;
    for (const kind of READ_KINDS) this.reads[kind] += other.reads[kind] * weight;
    for (const [name, calls] of other.calls) increase(this.calls, name, calls * weight);
    for (const [name, errors] of other.errors) increase(this.errors, name, errors * weight);
    this.spared.addAll(other.spared, weight);
    this.trips.addAll(other.trips, weight);
    this.siblings += other.siblings * weight;
    this.requests += other.requests * weight;
  }

  /** Forgets all but the most read, the most updated and the most contended keys. */
  trim(keysMax: number): void {
    this.keys = new Map(largest(this.keys, keysMax));
    this.puts = new Map(largest(this.puts, keysMax));
    this.merges = new Map(largest(this.merges, keysMax));
    this.contended = new Map(largest(this.contended, keysMax));
    this.onlyRead = new Map(largest(this.onlyRead, keysMax));
  }

  #addContention({ refusals, lockWaits }: RunActivity): void {
    for (const keyText of refusals) increase(this.contended, keyText, 1);
    for (const { keyText, isOnlyRead } of lockWaits) {
      increase(this.contended, keyText, 1);
      if (isOnlyRead) increase(this.onlyRead, keyText, 1);
    }
    this.lockWaits += lockWaits.length;
  }

  #cache(worker: string): ReadCounts {
    const known = this.caches.get(worker);
    if (known !== undefined) return known;
    const reads = { hit: 0, miss: 0, stale: 0 };
    this.caches.set(copyOfText(worker), reads);
    return reads;
  }

  #node(id: string): NodeTally {
    const known = this.nodes.get(id);
    if (known !== undefined) return known;
    const reads = { hit: 0, miss: 0, stale: 0 };
    const node = { calls: 0, errors: 0, durations: new DurationHistogram(), reads };
    this.nodes.set(copyOfText(id), node);
    return node;
  }
}
