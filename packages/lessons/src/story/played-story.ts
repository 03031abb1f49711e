/**
 * A story after it was played, as plain data. Values are written as in claims: `nothing` for an absent key,
 * `a|b` for siblings, which `siblings` has one by one. A `lineIndex` counts the lines that were passed to the engine, from 0.
 */
import type { ReadFacts, RecordOf, VersionVectors } from '@stormglass/contract';
import type { ConsistencyLevel, ReadRule } from '@stormglass/core';

export interface PlayedStory {
  readonly level: ConsistencyLevel;
  readonly lines: readonly string[];
  /**
   * For each line that reads: its value in the attempt that was answered, or `refused`. For gossip: the
   * value of its recipient afterwards.
   */
  readonly gives: readonly (string | undefined)[];
  /** The rows of the table, in the order in which they happened, across all attempts. */
  readonly events: readonly StoryEvent[];
  readonly runs: readonly StoryRun[];
  readonly machines: readonly string[];
  /** The storage nodes, each with its part of the hash ring, from 0 to 1. */
  readonly storages: readonly { readonly name: string; readonly ringShare: number }[];
  /** The storage node that owns each key. A story fixes that of a replicated key at the first node. */
  readonly owners: ReadonlyMap<string, string>;
  /** Oldest first. A version's id is its index here. */
  readonly versions: readonly StoryVersion[];
  readonly facts: StoryFacts;
}

/** Everything that a claim can ask about the end of a story. */
export interface StoryFacts {
  readonly runs: readonly RunFacts[];
  /** Every key that the story names. `trips` counts how often machines asked the store for it. */
  readonly keys: readonly {
    readonly key: string;
    readonly stored: string;
    readonly siblings: readonly string[];
    readonly trips: number;
  }[];
}

export interface RunFacts {
  readonly name: string;
  readonly attempts: number;
  /** The problem type, if the run was refused. */
  readonly failure: string | undefined;
  /** The reads of the attempt that was answered, in order. */
  readonly reads: readonly Pick<StoryCopy, 'key' | 'value' | 'siblings'>[];
}

/** The DAG of a run. The state of its nodes follows from the events. */
export interface StoryRun {
  readonly name: string;
  /** `Ann` for the runs `ann` and `ann-later`. */
  readonly person: string;
  readonly nodes: readonly {
    readonly name: string;
    readonly machine: string;
    readonly lineIndexes: readonly number[];
  }[];
  readonly edges: readonly (readonly [from: string, to: string])[];
  readonly continues: string | undefined;
}

/** One write of a key, or the key's absence before all writes. */
export interface StoryVersion {
  readonly key: string;
  readonly value: string;
  /** As in events: raw writer ids and counts, or the timestamp of a last-writer-wins write. */
  readonly vector: Readonly<Record<string, number>>;
  /** The index of the event that wrote it; `undefined` for the absence. */
  readonly eventIndex: number | undefined;
  /** The versions of the same key that it replaces. */
  readonly replaces: readonly number[];
  /** The versions of other keys that its session had read or written, at every level. */
  readonly dependsOn: readonly number[];
}

/** The value of a key in the store (no `machine`) or in a cache. */
export interface StoryCopy {
  readonly machine: string | undefined;
  readonly key: string;
  readonly value: string;
  readonly siblings: readonly string[];
  /** The join of its siblings' versions, as in events. Empty for an absent key. */
  readonly version: Readonly<Record<string, number>>;
  /** For a counter: what each worker has added, in the order of their names. */
  readonly shares?: readonly { readonly writer: string; readonly amount: number }[] | undefined;
}

interface EventBase {
  /** Line and attempt. Events of two levels with the same id share a row. */
  readonly id: string;
  readonly lineIndex: number;
  /** The line whose turn it was: later than `lineIndex` when a new attempt catches up. Never decreases. */
  readonly turnIndex: number;
  /** `Cleo reads audience`, `Cleo restarts and reads audience`, `Worker A dies`. */
  readonly text: string;
  /** The `# …` line before its line. */
  readonly caption: string | undefined;
  readonly machine: string | undefined;
  readonly key: string | undefined;
  /** The value read or written, `+1` for a counter. */
  readonly value: string | undefined;
  /** The versions read or written; several for siblings and counters. */
  readonly versions: readonly number[];
  /** The contents of store and caches when the turn was over. */
  readonly copies: readonly StoryCopy[];
  /** The contents of the replicas then, with a storage node as `machine`. The store has their join. */
  readonly replicas: readonly StoryCopy[];
  /** The gossip and the updates of caches that have been sent and are still held back then, oldest first. */
  readonly waiting: readonly {
    readonly from: string;
    readonly to: string;
    readonly copy: StoryCopy;
  }[];
  /** The replica that gossip comes from. */
  readonly sender?: string | undefined;
  /** The replica that gossip reaches, or to which the worker of a write sends it. */
  readonly replica?: string | undefined;
}

interface RunEventBase extends EventBase {
  readonly run: string;
  readonly node: string;
  /** Counts from 1. */
  readonly attempt: number;
  /** The sessions that have come to the event's node with the results of others. */
  readonly triggers: readonly StoryTrigger[];
}

export type StoryTrigger = Pick<
  RecordOf<'function.triggered'>,
  'from' | 'worker' | 'readSet' | 'dependencies' | 'writes'
>;

/** The copies that the cache compared for a read, as in its event. A refused read has no `version`. */
export interface StoryRead extends Pick<ReadFacts, 'rule' | 'required' | 'held'> {
  readonly version?: ReadFacts['version'] | undefined;
  readonly raised?: VersionVectors | undefined;
}

export interface ReadEvent extends RunEventBase {
  readonly facts: StoryRead;
  readonly kind: 'read';
  readonly operation: 'get' | 'all';
  readonly siblings: readonly string[];
  readonly outcome: 'hit' | 'miss' | 'upstream';
  readonly rule: ReadRule;
  /** Why the read gave this value, in plain words. */
  readonly reason: string;
}

/** A read that gave no value, because the level made the run start again. */
export interface ConflictEvent extends RunEventBase {
  readonly kind: 'conflict';
  /** Absent if no cache has refused it, as when two branches meet. */
  readonly facts: StoryRead | undefined;
  /** The index of the earlier read that it does not fit to, if there is one. */
  readonly conflictIndex: number | undefined;
  readonly reason: string;
}

export interface WriteEvent extends RunEventBase {
  readonly kind: 'write';
  readonly operation: 'put' | 'merge' | 'delete';
}

/** `skipped`: a `put … if` whose condition was false. `refused`: the access or the function failed. */
export interface ActionEvent extends RunEventBase {
  readonly kind: 'flush' | 'skipped' | 'refused';
}

/** A line that belongs to no run. */
export interface StageEvent extends EventBase {
  readonly kind: 'stage';
  /** The first word of the line: `init`, `warm`, `push`, `late`, `clock`, `crash`, `lose`, `wait`, … */
  readonly verb: string;
}

export type StoryEvent = ReadEvent | WriteEvent | ConflictEvent | ActionEvent | StageEvent;
