/**
 * The history of a simulation: every read, write, answer and crash, in order. Two runs count as equal
 * if their histories have the same hash.
 */
import type {
  RuntimeEvent,
  VersionVector,
  VersionVectors,
  EmittedEvent,
} from '@stormglass/contract';
import type {
  Capsule,
  CapsuleOrAbsent,
  ConsistencyLevel,
  EncodedValue,
  FunctionName,
  InvocationId,
  Key,
  NodeId,
  VectorClock,
  WorkerId,
} from '@stormglass/core';
import type { Outcome, WriteOperation } from '@stormglass/runtime';
import type { ControllerEntry } from './controller-entries.ts';
import { hashOfPlainData } from './plain-data-hash.ts';
import type { ServiceEntry } from './service-entries.ts';

interface OfNode {
  readonly atUs: number;
  readonly invocation: InvocationId;
  readonly attempt: number;
  readonly node: NodeId;
  readonly worker: WorkerId;
}

export interface ReadEntry extends OfNode {
  readonly kind: 'read';
  readonly key: Key;
  readonly version: VersionVector;
  readonly outcome: string;
  readonly rule: string;
  /** Set if the version was read before it was durable, outside any causal cut. */
  readonly isEarly?: true | undefined;
}

export interface WriteEntry extends OfNode {
  readonly kind: 'write';
  readonly key: Key;
  readonly version: VersionVector;
  readonly dependencies: VersionVectors;
}

export interface AttemptEntry {
  readonly kind: 'attempt';
  readonly atUs: number;
  readonly invocation: InvocationId;
  readonly attempt: number;
  readonly dag: string;
  readonly level: ConsistencyLevel;
  /** Node → worker. */
  readonly placement: Readonly<Record<NodeId, WorkerId>>;
}

/** An attempt runs its nodes one after another, in this order. */
interface SequenceEntry {
  readonly kind: 'sequence';
  readonly atUs: number;
  readonly invocation: InvocationId;
  readonly attempt: number;
  readonly order: readonly NodeId[];
}

/** An attempt has ended without committing anything, whether or not its client hears more. */
interface CommitRefusedEntry {
  readonly kind: 'commit-refused';
  readonly atUs: number;
  readonly invocation: InvocationId;
  readonly attempt: number;
}

/** The values that a `cloud` call returned to a function. */
export interface SeenEntry {
  readonly kind: 'seen';
  readonly atUs: number;
  /** `cloud.id` of the call. */
  readonly call: string;
  readonly operation: string;
  /** The keys requested by `get` or `siblings`. */
  readonly keys: readonly Key[];
  readonly values: readonly (string | undefined)[];
}

/** The arguments of a call, in parameter order. */
export interface CalledEntry {
  readonly kind: 'called';
  readonly atUs: number;
  /** `cloud.id` of the call. */
  readonly call: string;
  readonly function: FunctionName;
  readonly values: readonly (string | undefined)[];
  /** The machine's lease had expired when the function was called. */
  readonly isWithoutLease?: true | undefined;
}

/** How a function has ended, unless it was cancelled. */
export interface EndedEntry {
  readonly kind: 'ended';
  readonly atUs: number;
  /** `cloud.id` of the call. */
  readonly call: string;
  readonly outcome: Outcome;
}

/** An answer on its way to a client; a second one for an invocation would be a second entry. */
export interface AnswerEntry {
  readonly kind: 'answer';
  readonly atUs: number;
  readonly invocation: InvocationId;
  readonly attempts: number;
  readonly results: readonly (readonly [NodeId, string | undefined])[];
  /** The problem's slug. */
  readonly failure?: string | undefined;
  /** The failure says that the commit may or may not have taken effect (SIM37). */
  readonly isOutcomeUnknown?: true;
}

/** A client sends a get, a scan, a put or a delete. */
export interface AskedEntry {
  readonly kind: 'asked';
  readonly atUs: number;
  /** Unique in the history. The answer names it. */
  readonly request: number;
  /** Set for a put, and with the value `null` for a delete. */
  readonly write?: { readonly key: Key; readonly value: EncodedValue | null } | undefined;
}

/** The answer to a client's get or scan. */
export interface FoundEntry {
  readonly kind: 'found';
  readonly atUs: number;
  readonly request: number;
  readonly client: number;
  /** The key of a get. A scan asks for all keys, and leaves out those without a value. */
  readonly key?: Key | undefined;
  readonly capsules: ReadonlyMap<Key, Capsule>;
}

/** A machine of an earlier generation has worked on this attempt, and the history lacks what it did. */
interface LeftOutEntry {
  readonly kind: 'left-out';
  readonly atUs: number;
  readonly machine: string;
  readonly invocation: InvocationId;
  readonly attempt: number;
}

/** The answer to a client's put or delete. */
export interface PutEntry {
  readonly kind: 'put';
  readonly atUs: number;
  readonly request: number;
  readonly client: number;
  readonly key: Key;
  /** The version after the write. */
  readonly version: VersionVector;
  /** The tag that the key had to have; empty if it had to be absent. */
  readonly ifTag?: string | undefined;
  readonly failure?: string | undefined;
}

/** A request went unanswered because the server died or stayed silent. Its outcome is unknown. */
export interface UnansweredEntry {
  readonly kind: 'unanswered';
  readonly atUs: number;
  readonly client: number;
  /** The invocation, or the key that was put, deleted or asked for. */
  readonly invocation?: InvocationId | undefined;
  readonly key?: Key | undefined;
  readonly why: 'server-lost' | 'silence';
}

/** The result of a client's get. `final` gets are made once the cluster is at rest. */
export interface GetEntry {
  readonly kind: 'get' | 'final';
  readonly atUs: number;
  readonly client: number;
  readonly key: Key;
  readonly version: VersionVector;
  readonly value: string | undefined;
}

/** The version that a cache serves to a new session at rest. */
export interface ServedEntry {
  readonly kind: 'served';
  readonly atUs: number;
  readonly worker: WorkerId;
  readonly key: Key;
  readonly version: VersionVector;
}

/** The pins and calls that a worker still has at rest. */
export interface LeftoverEntry {
  readonly kind: 'leftover';
  readonly atUs: number;
  readonly worker: WorkerId;
  readonly pinned: number;
  readonly calls: number;
}

export interface CallSite {
  readonly atUs: number;
  readonly invocation: InvocationId;
  readonly attempt: number;
  readonly node: NodeId;
}

/** A cache's answer to a function's read of one key. */
export interface GetResultEntry extends CallSite {
  readonly kind: 'get-result';
  /** Whether it was batched with the previous entry. */
  readonly isTogether: boolean;
  /** Set for the read of `cloud.update` or `cloud.putIfAbsent`. */
  readonly isValidated?: boolean | undefined;
  readonly key: Key;
  readonly capsule: CapsuleOrAbsent;
  /** If the session has written the key: a version that this read has newly recorded beneath that write. */
  readonly beneath?: VectorClock | undefined;
}

/** The remainder of a read that returned a dropped write: the session has still seen the version beneath. */
interface ReadBeneathEntry extends CallSite {
  readonly kind: 'read-beneath';
  readonly key: Key;
  readonly version: VectorClock;
}

/** A function's write, with the session's pending capsule for the key afterwards. */
export interface WriteResultEntry extends CallSite {
  readonly kind: 'write-result';
  readonly key: Key;
  readonly capsule: Capsule;
  readonly write: WriteOperation;
}

/** A node requested a flush, or received its result. */
export interface FlushEntry extends CallSite {
  readonly kind: 'flush';
  readonly isDone: boolean;
}

/** A client's write reached storage, and may never be acknowledged; or storage has sent an expiry. */
export interface SentEntry {
  readonly kind: 'sent';
  readonly atUs: number;
  /** The name under which a client's write queues for its key's lock if storage refuses it. */
  readonly holder?: string | undefined;
  readonly key: Key;
  readonly capsule: Capsule;
}

/** With machines: the engine has taken this value, from the key's owner or from one of its replicas. */
export interface StoredEntry {
  readonly kind: 'stored' | 'replica-stored';
  readonly atUs: number;
  readonly key: Key;
  readonly capsule: Capsule;
}

/** The state of a key in one place at rest. */
export interface HeldEntry {
  readonly kind: 'held';
  readonly atUs: number;
  readonly place: string;
  readonly key: Key;
  readonly capsule: CapsuleOrAbsent;
}

/** The holders of a key at rest, the owner first. */
interface ReplicasEntry {
  readonly kind: 'replicas';
  readonly atUs: number;
  readonly key: Key;
  readonly holders: readonly { readonly node: string; readonly value: Capsule }[];
}

export interface FaultEntry {
  readonly kind: 'crash' | 'restart';
  readonly atUs: number;
  readonly machine: string;
}

/**
 * The whole cluster restarts after storage has recovered. From here on, versions no longer cover writes
 * that were replaced earlier.
 */
export interface StartEntry {
  readonly kind: 'start';
  readonly atUs: number;
  /** Increases with every cluster start. */
  readonly start: number;
  /** The contents of storage just before the start, including tombstones. */
  readonly held: ReadonlyMap<Key, Capsule>;
}

export type HistoryEntry =
  | ReadEntry
  | WriteEntry
  | AttemptEntry
  | SequenceEntry
  | CommitRefusedEntry
  | SeenEntry
  | CalledEntry
  | EndedEntry
  | AnswerEntry
  | AskedEntry
  | FoundEntry
  | LeftOutEntry
  | PutEntry
  | UnansweredEntry
  | GetEntry
  | ServedEntry
  | LeftoverEntry
  | GetResultEntry
  | ReadBeneathEntry
  | WriteResultEntry
  | FlushEntry
  | SentEntry
  | StoredEntry
  | HeldEntry
  | ReplicasEntry
  | FaultEntry
  | StartEntry
  | ServiceEntry
  | ControllerEntry;

export type SimHistory = readonly HistoryEntry[];

/** Kinds left out of the hash, because other entries carry the same information. */
const repeating: ReadonlySet<HistoryEntry['kind']> = new Set([
  'ended',
  'found',
  'get-result',
  'write-result',
  'sent',
  'stored',
  'replica-stored',
  'held',
  'start',
  'disturbance',
  'machine-end',
  'waited',
]);

/** 16 hexadecimal digits; equal histories have equal hashes on every machine. */
export const hashOfHistory = (history: SimHistory): string =>
  hashOfPlainData(history.filter(({ kind }) => !repeating.has(kind)));

/** The event kinds that {@link entryOfEvent} records. */
export const recordedEvents: readonly RuntimeEvent['kind'][] = [
  'cache.read',
  'cache.write',
  'invocation.started',
  'commit.refused',
  'log',
];

/**
 * The history entry for a read, a write, a mark, or the start or refusal of an attempt; otherwise
 * `undefined`.
 */
export function entryOfEvent(atUs: number, event: EmittedEvent): HistoryEntry | undefined {
  switch (event.kind) {
    case 'cache.read': {
      const { invocation, attempt, node = '', worker, key, version, outcome, rule } = event;
      const isEarly = event.commitsAfter === undefined ? undefined : true;
      return {
        kind: 'read',
        atUs,
        invocation,
        attempt,
        node,
        worker,
        key,
        version,
        outcome,
        rule,
        isEarly,
      };
    }
    case 'cache.write': {
      const { invocation, attempt, node = '', worker, key, version, dependencies } = event;
      return { kind: 'write', atUs, invocation, attempt, node, worker, key, version, dependencies };
    }
    case 'invocation.started': {
      const { invocation, attempt, dag, consistency: level } = event;
      const placement = Object.fromEntries(
        Object.entries(event.schedule).map(([node, { worker }]) => [node, worker]),
      );
      return { kind: 'attempt', atUs, invocation, attempt, dag, level, placement };
    }
    case 'log':
      return event.repeatedRequest && { kind: 'marked', atUs, run: event.invocation };
    case 'commit.refused':
      return { kind: 'commit-refused', atUs, invocation: event.invocation, attempt: event.attempt };
    default:
      return undefined;
  }
}
