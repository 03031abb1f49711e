/**
 * Orders a recorded run's events for the engine. A real read takes time and a read in the Lab does not, so
 * where a write or a push overlaps a read, their versions decide which comes first.
 */
import {
  callOf,
  coversVersion,
  type Moment,
  type Timeline,
  type VersionVector,
} from '@stormglass/contract';
import { type CallEvent, type Cue, formatMove, isCallEvent } from '@stormglass/contract/lab';
import type { KeyPast, TracedState, Visit } from './key-past.ts';

const batchOf = (event: CallEvent): string =>
  event.kind === 'cache.read' && event.together !== undefined
    ? `${callOf(event)} ${event.together}`
    : `${event.seq}`;

/** A real attempt continues until its workers hear that it is over. In the Lab it stops immediately. */
function withStragglersFirst(moments: readonly Moment[]): Moment[] {
  const lastOfAttempt = new Map<number, number>();
  for (const { record, isOwn, index } of moments)
    if (isOwn && isCallEvent(record)) lastOfAttempt.set(record.attempt, index);
  const places = new Map<Moment, number>();
  let attempt = 0;
  for (const moment of moments) {
    const { record, isOwn, index } = moment;
    if (record.kind === 'invocation.started') attempt = record.attempt;
    let follows = isOwn && 'attempt' in record ? record.attempt - 1 : 0;
    if (record.kind === 'cluster.changed' || record.kind === 'invocation.finished')
      follows = attempt;
    if (record.kind === 'function.finished' && record.status === 'failed') follows = record.attempt;
    places.set(moment, Math.max(index, (lastOfAttempt.get(follows) ?? -1) + 0.5));
  }
  return moments.toSorted((a, b) => (places.get(a) ?? 0) - (places.get(b) ?? 0));
}

class CueWriter {
  readonly cues: Cue[] = [];
  readonly #unwritten: ReadonlyMap<string, TracedState[]>;
  readonly #unvisited: ReadonlyMap<string, Set<Visit>>;
  readonly #batches: Map<string, Visit[]>;
  readonly #counts = new Map<string, number>();

  constructor(pasts: readonly KeyPast[]) {
    this.#unwritten = new Map(pasts.map(({ key, later }) => [key, [...later]]));
    this.#unvisited = new Map(pasts.map(({ key, visits }) => [key, new Set(visits)]));
    this.#batches = Map.groupBy(
      pasts.flatMap(({ visits }) => visits),
      ({ access }) => batchOf(access),
    );
  }

  add({ record, isOwn }: Moment): void {
    switch (record.kind) {
      case 'storage.merged':
        this.#store(record.key, record.after);
        break;
      case 'cache.update':
        this.#push(record.key, record.worker, record.version);
        break;
      case 'cluster.changed':
        this.cues.push({ kind: 'line', line: formatMove({ kind: 'crash', worker: record.id }) });
        break;
      case 'invocation.started':
        this.cues.push({ kind: 'attempt', attempt: record.attempt, nodes: record.heardFrom ?? [] });
        break;
      case 'invocation.finished':
        if (record.status !== 'cancelled') this.cues.push({ kind: 'end' });
        break;
      default:
        if (isOwn && isCallEvent(record)) this.#call(record);
    }
  }

  #call(event: CallEvent): void {
    for (const visit of this.#batches.get(batchOf(event)) ?? []) {
      const {
        access: { key, worker },
        cached,
        seen,
      } = visit;
      this.#unvisited.get(key)?.delete(visit);
      this.#writeUpTo(key, seen);
      this.#writeUpTo(key, cached ?? seen);
      if (event.kind === 'cache.write') this.#push(key, worker, seen);
      else this.cues.push({ kind: 'push', key, worker, version: cached ?? seen });
    }
    this.#batches.delete(batchOf(event));
    const call = callOf(event) ?? '';
    const events = (this.#counts.get(call) ?? 0) + 1;
    this.#counts.set(call, events);
    this.cues.push({ kind: 'call', attempt: event.attempt, node: event.node ?? '', events });
  }

  #store(key: string, version: VersionVector): void {
    const isOvertaken = ({ access, seen }: Visit): boolean =>
      access.kind === 'cache.read' && access.outcome === 'miss' && !coversVersion(seen, version);
    if (this.#unvisited.get(key)?.values().some(isOvertaken) !== true)
      this.#writeUpTo(key, version);
  }

  #push(key: string, worker: string, version: VersionVector): void {
    const isOvertaken = ({ access, cached, seen }: Visit): boolean =>
      access.worker === worker && !coversVersion(cached ?? seen, version);
    this.#store(key, version);
    if (this.#unvisited.get(key)?.values().some(isOvertaken) !== true)
      this.cues.push({ kind: 'push', key, worker, version });
  }

  #writeUpTo(key: string, version: VersionVector): void {
    const unwritten = this.#unwritten.get(key) ?? [];
    while (unwritten[0] !== undefined && coversVersion(version, unwritten[0].version)) {
      unwritten.shift();
      this.cues.push({ kind: 'line', line: formatMove({ kind: 'write', key }) });
    }
  }
}

/**
 * A cache in the Lab fetches the dependencies of an update immediately, which can put it ahead of the real
 * one. With `on-demand`, others' writes and pushes therefore wait until the run is known to have met them.
 */
export type Timing = 'as-recorded' | 'on-demand';

export function cuesOf({ moments }: Timeline, pasts: readonly KeyPast[], timing: Timing): Cue[] {
  const writer = new CueWriter(pasts);
  for (const moment of withStragglersFirst(moments)) {
    const { kind } = moment.record;
    if (timing === 'as-recorded' || (kind !== 'storage.merged' && kind !== 'cache.update'))
      writer.add(moment);
  }
  return writer.cues;
}
