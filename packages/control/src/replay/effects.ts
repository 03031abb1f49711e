/**
 * The steps of one pass that wait for a commit, which of them each call sees, and which are left at the end.
 */
import type { EncodedValue, Key } from '@stormglass/core';
import type { ReplayStep } from '@stormglass/runtime';

type Step<Type extends ReplayStep['type']> = Extract<ReplayStep, { type: Type }>;

/** The state of one call path in a pass. */
export class CallView {
  readonly path: string;
  /** The receipts of the steps in its session. */
  sees = new Set<string>();
  /** By key, the lifetime of the value that it has read last. */
  readonly lifetimes = new Map<Key, Lifetime>();
  readonly #counts = new Map<string, number>();

  constructor(path: string) {
    this.path = path;
  }

  /** How often the call has done this before. Counts this time too. */
  count(what: string): number {
    const before = this.counted(what);
    this.#counts.set(what, before + 1);
    return before;
  }

  counted(what: string): number {
    return this.#counts.get(what) ?? 0;
  }
}

/** A `ttlMs`, or the time of an expiry that an update has kept (ISO 8601). */
export type Lifetime = number | string | undefined;

interface Effect {
  readonly id: string;
  readonly path: string;
  readonly segment: number;
  /** The commits and waits that came before it. */
  readonly barriers: number;
  /** A flush or a commit has made it durable, so it stays whatever happens later. */
  isDurable: boolean;
  isDropped: boolean;
}

export interface Write extends Effect, Pick<Step<'write'>, 'key' | 'operation'> {
  readonly value: EncodedValue | undefined;
  readonly lifetime: Lifetime;
  /** The writes of the same key that its call saw. */
  readonly after: readonly Write[];
  /** The number of the event of the run's corresponding write, if it made one. */
  readonly seq: number | undefined;
}

export interface Deferred extends Effect {
  readonly request: Step<'defer'>['request'];
}

/** The writes from the last put or delete on, which decide the key's value. */
const deciding = (writes: readonly Write[]): readonly Write[] =>
  writes.slice(
    Math.max(
      0,
      writes.findLastIndex(({ operation }) => operation !== 'merge'),
    ),
  );

/** Equal for two calls exactly if their own writes give the key the same value. */
export const basisOf = (writes: readonly Write[]): string =>
  writes.length === 0
    ? ''
    : JSON.stringify(
        writes.map(({ key, operation, value, lifetime }) => [key, operation, value, lifetime]),
      );

export class Effects {
  readonly #writes = new Map<Key, Write[]>();
  readonly #unordered: (readonly [Write, Write])[] = [];
  readonly #deferred: Deferred[] = [];
  /** The commits and waits, each with the segment that follows it. */
  readonly #barriers = new Map<string, number>();

  segmentOf({ sees }: CallView): number {
    return this.#barriers
      .entries()
      .reduce((last, [id, segment]) => (sees.has(id) ? Math.max(last, segment) : last), 1);
  }

  /** Whether the call has read from the store again since this write, so that others may have replaced it. */
  isCommittedFor(call: CallView, write: Write): boolean {
    return this.#barriersOf(call) > write.barriers;
  }

  /** The writes of the key that the call sees, from the last put or delete on. */
  seenBy({ sees }: CallView, key: Key): readonly Write[] {
    return deciding((this.#writes.get(key) ?? []).filter(({ id }) => sees.has(id)));
  }

  seenUnder(call: CallView, prefix: string): readonly Write[] {
    const keys = [...this.#writes.keys()].filter((key) => key.startsWith(prefix));
    return keys.toSorted().flatMap((key) => this.seenBy(call, key));
  }

  /** Whether the call sees writes of parallel branches whose order the run does not tell. */
  isUnorderedFor({ sees }: CallView, key: Key): boolean {
    return this.#unordered.some((pair) => pair.every((one) => one.key === key && sees.has(one.id)));
  }

  /** The writes of parallel branches get the order that they had in the run, whichever arrives first. */
  addWrite(
    call: CallView,
    id: string,
    { key, operation, value, ttlMs, keepsExpiry }: Step<'write'>,
    seq: number | undefined,
  ): Write {
    const lifetime = (keepsExpiry === true ? call.lifetimes.get(key) : undefined) ?? ttlMs;
    const all = this.#writes.get(key) ?? [];
    const after = operation === 'merge' ? [] : all.filter((write) => call.sees.has(write.id));
    const write = { ...this.#effectOf(call, id), key, operation, value, lifetime, after, seq };
    const first = all.findLastIndex((one) => call.sees.has(one.id)) + 1;
    const next = all.findIndex(
      (one, at) => at >= first && (one.seq ?? Infinity) > (seq ?? Infinity),
    );
    for (const other of all.filter((one) => !call.sees.has(one.id))) {
      const areMerges = operation === 'merge' && other.operation === 'merge';
      if (!areMerges && (seq === undefined || other.seq === undefined))
        this.#unordered.push([other, write]);
    }
    all.splice(next < 0 ? all.length : next, 0, write);
    this.#writes.set(key, all);
    return write;
  }

  addDeferred(call: CallView, id: string, request: Deferred['request']): void {
    this.#deferred.push({ ...this.#effectOf(call, id), request });
  }

  flush({ sees }: CallView): void {
    for (const effect of this.#all()) effect.isDurable ||= sees.has(effect.id);
  }

  /** @param segment the segment in which the call continues */
  commit(call: CallView, id: string, segment: number): void {
    this.flush(call);
    this.#barriers.set(id, segment);
    call.sees.add(id);
  }

  /** Call when a function has failed. Its callees' steps are dropped with its own. */
  drop({ path }: CallView): void {
    for (const effect of this.#all())
      effect.isDropped ||= effect.path === path || effect.path.startsWith(`${path}/`);
  }

  /**
   * The pass's effects: each key's final writes, and its starts, resumes and cancellations.
   * @param receipts those of the final session. Absent if the last segment commits nothing
   */
  left(receipts: readonly string[] | undefined) {
    const kept = new Set(receipts);
    const lastSegment = Math.max(1, ...this.#barriers.values());
    // A checkpoint also commits the branches that do not lead to its wait.
    const stays = ({ id, isDurable, isDropped, segment }: Effect): boolean =>
      isDurable || kept.has(id) || (receipts === undefined && !isDropped && segment < lastSegment);
    const writes = new Map<Key, readonly Write[]>();
    for (const [key, all] of this.#writes) {
      const staying = all.filter(stays);
      const replaced = new Set(staying.flatMap(({ after }) => after));
      if (staying.length > 0)
        writes.set(
          key,
          staying.filter((write) => !replaced.has(write)),
        );
    }
    return { writes, deferred: this.#deferred.filter(stays) };
  }

  #barriersOf({ sees }: CallView): number {
    return this.#barriers.keys().reduce((count, id) => count + Number(sees.has(id)), 0);
  }

  #effectOf(call: CallView, id: string): Effect {
    call.sees.add(id);
    const barriers = this.#barriersOf(call);
    return {
      id,
      path: call.path,
      segment: this.segmentOf(call),
      barriers,
      isDurable: false,
      isDropped: false,
    };
  }

  #all(): readonly Effect[] {
    return [...[...this.#writes.values()].flat(), ...this.#deferred];
  }
}
