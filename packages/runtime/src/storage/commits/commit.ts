/**
 * One commit in progress at its coordinator, and the parts that are sent to the owners of its keys.
 */
import { commitIdOf, type Key, type StorageId } from '@stormglass/core';
import { KEYS_PER_TURN_MAX } from '../../limits.ts';
import type { Address } from '../../ports/transport.ts';
import type { Route } from '../../protocol/to-storage.ts';
import type { IdempotentResult } from '../../protocol/values/request-identity.ts';
import { needsParts, partsOfWrites, type Writes } from '../../turns/write-parts.ts';
import type { OpenWork } from '../admission/open-work.ts';
import type { EncodedNote } from '../outbox/note-feed.ts';
import type { CommitRecord } from '../records/commit-record.ts';
import { holderOf, type MergeRequest } from '../admission/storage-requests.ts';

interface CommitOptions {
  readonly record: CommitRecord;
  readonly trace: boolean;
  readonly idempotentResult?: IdempotentResult | undefined;
  readonly conditions?: MergeRequest['conditions'];
  readonly reads?: MergeRequest['reads'];
  readonly starts?: readonly EncodedNote[] | undefined;
  readonly ownerOf: (key: Key) => StorageId;
  readonly writesPerPartMax: number | undefined;
  readonly work: OpenWork;
}

/** Writes that one owner prepares in one step, and later merges in one step. */
export interface CommitPart {
  /** Identifies the prepared writes at the owner. */
  readonly id: string;
  /** The key's owner, or the replica that takes the write in its place. */
  readonly owner: StorageId;
  readonly writes: Writes;
  readonly route?: Route;
}

export class Commit {
  record: CommitRecord;
  readonly id: string;
  readonly idempotentResult: IdempotentResult | undefined;
  readonly conditions: MergeRequest['conditions'];
  /** The keys that a validated commit read but did not write. */
  readonly reads: MergeRequest['reads'];
  /** Absent in a recovered commit, whose notes are in the store already. */
  readonly starts: readonly EncodedNote[] | undefined;
  /** One part per owner. A large commit may have several per owner, and has none before {@link cut}. */
  readonly parts: CommitPart[] = [];
  /** True if the writes exceed the limits of one event-loop turn, so the parts are processed sequentially. */
  readonly isLarge: boolean;
  /** Address → latest request number, for each role that awaits the result. */
  readonly requesters = new Map<Address, number>();
  /** The parts that their owners have prepared but not yet merged. */
  readonly promised = new Set<CommitPart>();
  /** True if the commit was addressed to replicas but was sent to the owners instead. */
  isRerouted = false;
  /** The commit record is durable, so the commit can no longer abort. */
  isRecorded = false;
  readonly #options: CommitOptions;
  /** Call when the commit is durable or refused. */
  readonly end: () => void;

  constructor(options: CommitOptions) {
    const { record, writesPerPartMax } = options;
    this.#options = options;
    this.end = options.work.begin();
    this.record = record;
    this.id = commitIdOf(record);
    this.idempotentResult = options.idempotentResult;
    this.conditions = options.conditions;
    this.reads = options.reads;
    this.starts = options.starts;
    this.isLarge = needsParts(record.writes, writesPerPartMax);
    if (!this.isLarge) this.#makeParts();
  }

  /**
   * Redirects every write to its key's owner. The new parts get different ids, so that a late release of an
   * old part cannot cancel their prepared writes.
   */
  reroute(): void {
    this.record = { ...this.record, replicas: undefined };
    this.isRerouted = true;
    this.parts.length = 0;
    this.#makeParts();
  }

  #makeParts(): void {
    const { ownerOf } = this.#options;
    const { writes: all, replicas } = this.record;
    const owned = replicas === undefined ? all : all.filter(([key]) => !replicas.has(key));
    const named = replicas && ({ id: `${this.id}@`, route: 'beside-replica' } as const);
    for (const [owner, writes] of Map.groupBy(owned, ([key]) => ownerOf(key)))
      this.parts.push({ id: this.id, owner, writes, ...named });
    if (replicas === undefined) return;
    for (const [index, write] of all.entries()) {
      const owner = replicas.get(write[0]);
      if (owner !== undefined)
        this.parts.push({ id: `${this.id}@${index}`, owner, writes: [write], route: 'replica' });
    }
  }

  /**
   * Splits a large commit into parts, yielding after each event-loop turn's share of the work. Call this only
   * once. A recovered record is split into the same parts again, so their ids still match the prepared writes
   * at the other owners.
   */
  *cut(): Generator<undefined, void> {
    const { ownerOf, writesPerPartMax } = this.#options;
    const byOwner = new Map<StorageId, Writes>();
    for (const [index, write] of this.record.writes.entries()) {
      if (index % KEYS_PER_TURN_MAX === 0) yield;
      const owner = ownerOf(write[0]);
      const owned = byOwner.get(owner);
      if (owned === undefined) byOwner.set(owner, [write]);
      else owned.push(write);
    }
    for (const [owner, owned] of byOwner) {
      for (const writes of partsOfWrites(owned, writesPerPartMax)) {
        this.parts.push({ id: `${this.id}/${this.parts.length}`, owner, writes });
        yield;
      }
    }
  }

  cutAtOnce(): void {
    const steps = this.cut();
    while (steps.next().done !== true);
  }

  /** @param part `undefined` to merge all writes in one step, without a prepare */
  mergeOf(part?: CommitPart): MergeRequest {
    return {
      keyspace: 'user',
      writes: (part ?? this.record).writes,
      invocation: this.record.invocation,
      holder: this.conditions && holderOf(this.conditions.values()),
      depth: this.record.depth,
      watch: this.record.watch,
      commit: part?.id,
      route: (part ?? this.parts[0])?.route,
      conditions: part === undefined ? this.conditions : undefined,
      reads: part === undefined ? this.reads : undefined,
      trace: this.#options.trace,
    };
  }
}
