/**
 * The entries of a history that concern the controller's services: accepted invocations, schedules, changes
 * of what machines copy, and batches.
 */
import type { HeldBy } from '@stormglass/contract';
import type { Failure, InvocationId, Key } from '@stormglass/core';

/** A request to the services has ended. */
export interface RequestedEntry {
  readonly kind: 'requested';
  readonly atUs: number;
  /** When the client began to look for a controller. */
  readonly sinceUs: number;
  /**
   * The `do` of its step, `twin` for the synchronous call beside an accepted one, or a request about a run.
   */
  readonly what:
    | 'accept'
    | 'twin'
    | 'run-with-waits'
    | 'order'
    | 'redelivery'
    | 'retry of delivery'
    | 'limited'
    | 'lift limits'
    | 'tighten limits'
    | 'exits'
    | 'bank'
    | 'bill'
    | 'shape'
    | 'ship'
    | 'checkpoints'
    | 'deployed run'
    | 'deployed retry'
    | 'deploy'
    | 'move'
    | 'link'
    | 'hold'
    | 'unhold'
    | 'alert'
    | `chat ${'start' | 'call' | 'message' | 'deploy' | 'move' | 'retry'}`
    | 'retry'
    | 'resume'
    | 'cancel'
    | 'delete definitions'
    | 'schedule'
    | 'unschedule'
    | 'change'
    | 'batch'
    | 'start'
    | 'signal'
    | 'start signalled'
    | 'watch'
    | 'touch';
  readonly name: string;
  /** `unanswered`: the controller was lost, and the request may have taken effect. */
  readonly outcome: 'ok' | 'unanswered' | Failure['type'];
  readonly version?: number | null | undefined;
  /** The path of the wait that a resume names. Its value is `version`. */
  readonly wait?: string | undefined;
  /** The resume has an idempotency key, which only those with the same value share. */
  readonly hasKey?: boolean | undefined;
  /** The cause of the wait's end, as the refusal of a resume names it. */
  readonly endedBy?: string | undefined;
  /** The `until` that a run with waits was given, in milliseconds since 1970. */
  readonly untilMs?: number | undefined;
  /** How many storage nodes hold a key, after a request for replicas. */
  readonly holders?: number | undefined;
  /** The invocation that the answer names. */
  readonly run?: InvocationId | undefined;
  /** The answer was a 202, and no result. For a move: the run has fitted. */
  readonly isAccepted?: boolean | undefined;
  /** The seconds that a 429 names. */
  readonly retryAfterSeconds?: number | undefined;
}

/** The controller has answered a question about a run. */
export interface LookedUpEntry {
  readonly kind: 'looked-up';
  readonly atUs: number;
  readonly name: string;
  readonly run: InvocationId;
  /** Absent if the run is unknown. */
  readonly status?: string | undefined;
  /** The JSON text of its result or error. */
  readonly output?: string | undefined;
  /** The open waits of a suspended run, with their questions and the times at which they end. */
  readonly waits?:
    | readonly (readonly [path: string, question: unknown, untilMs: number])[]
    | undefined;
  /** It has an entry in `needsPerson`, and these are the hosts of those for requests. */
  readonly needsPerson?: boolean | undefined;
  readonly hosts?: readonly string[] | undefined;
  /** All faults have healed, and the run has had the time to end. */
  readonly isLast: boolean;
}

/** One instant of the controller, as the client of a step with limits sees it. */
export interface HeldRunsEntry {
  readonly kind: 'held-runs';
  readonly atUs: number;
  readonly name: string;
  /** The name of the request that is made at the same instant. */
  readonly before: string | undefined;
  /** The step's accepted runs that are neither suspended nor ended. */
  readonly runs: readonly {
    readonly name: string;
    readonly isResumed: boolean;
    /** No machine has had its segment. */
    readonly isUnsent: boolean;
    readonly heldBy: HeldBy | undefined;
  }[];
  /** Counts the controllers that this client has met. */
  readonly controller: number;
  /** No run gets a place while the suspended ones are counted. */
  readonly isCounting: boolean;
  /** How many runs of all steps wait in the queue. */
  readonly waiting: number;
  /** The same, by the queue's own count. */
  readonly gauge: number;
}

/** A controller that drains has begun to end its term, before its machine leaves. */
interface HandOverEntry {
  readonly kind: 'hand-over';
  readonly atUs: number;
}

/** When the clients were done, the history had forgotten runs. */
interface HistoryFullEntry {
  readonly kind: 'history-full';
  readonly atUs: number;
}

/** The function of an accepted invocation or of a due time was called. */
export interface ServiceCallEntry {
  readonly kind: 'service-call';
  readonly atUs: number;
  readonly run: InvocationId;
  /** The name of its step. */
  readonly name: string;
  /** Its due time, in ISO 8601. */
  readonly scheduledAt?: string | undefined;
  /** The key whose change has led to it. */
  readonly changed?: Key | undefined;
  /** The machine's lease had expired when the function was called. */
  readonly isWithoutLease?: true | undefined;
}

/** The keys that key triggers watch begin with this. */
export const WATCHED_PREFIX = '~/watched/';

/** In the second phase of a commit, its coordinator has sent a watched key to that key's owner. */
interface SecondPhaseEntry {
  readonly kind: 'second-phase';
  readonly atUs: number;
  readonly changed: Key;
}

/** The clock of a single server or of the engine was set. */
export interface ClockSetEntry {
  readonly kind: 'clock-set';
  readonly atUs: number;
  readonly byMs: number;
}

/** The engine has taken a batch of the controller's store. */
export interface ControllerSavedEntry {
  readonly kind: 'controller-saved';
  readonly atUs: number;
  readonly term: number;
  readonly keys: readonly string[];
}

/** The version of an entry on each machine that serves with a lease; `null` if it has none. */
export interface CopiesEntry {
  readonly kind: 'copies';
  readonly atUs: number;
  readonly name: string;
  readonly versions: readonly (readonly [machine: string, version: number | null])[];
  readonly isLast: boolean;
}

/** The version of each part of a batch, while no batch of that name is being written. */
export interface BatchPartsEntry {
  readonly kind: 'batch-parts';
  readonly atUs: number;
  readonly name: string;
  readonly versions: readonly (readonly [part: string, version: number | null])[];
}

/** The effects of all runs of the services, at rest. */
export interface EffectsEntry {
  readonly kind: 'effects';
  readonly atUs: number;
  /** When the last fault had healed, in milliseconds since 1970. */
  readonly healedAtMs: number;
  /** Key → its value, as JSON. */
  readonly values: ReadonlyMap<Key, string>;
}

/** The events of runs in the controller's log at rest, each in words. */
export interface JointLogEntry {
  readonly kind: 'joint-log';
  readonly atUs: number;
  readonly logged: readonly string[];
  /** Those that any machine has given to any controller's log. */
  readonly fed: readonly string[];
  /** Those of the machines that are alive, since this controller began to collect. */
  readonly owed: readonly string[];
  /** The groups of batches that were logged closed. */
  readonly closedGroups: number;
}

/** The store keys of the notes, and of the records of ended runs, that are left at rest. */
interface OutdatedRecordsEntry {
  readonly kind: 'outdated-records';
  readonly atUs: number;
  readonly keys: readonly string[];
}

/** A single server's storage node begins to remove the note that asks for this run. */
interface NoteRemovedEntry {
  readonly kind: 'note-removed';
  readonly atUs: number;
  readonly run: InvocationId;
}

/** The controller begins to remove the link from this run to its retry. */
interface LinkRemovedEntry {
  readonly kind: 'link-removed';
  readonly atUs: number;
  readonly run: InvocationId;
  /** The history has forgotten both runs. At rest it shows them again. */
  readonly areRunsForgotten: boolean;
}

/** The runs of an order at rest. */
export interface OrderEntry {
  readonly kind: 'order';
  readonly atUs: number;
  readonly name: string;
  /** The run that its client learned of: with 202, or as a failure of its function. */
  readonly first: InvocationId | undefined;
  /** The machine that ran it synchronously has died since. */
  readonly isHostLost: boolean;
  readonly runs: readonly {
    readonly id: InvocationId;
    readonly status: string;
    readonly retryOf: InvocationId | undefined;
    readonly retriedBy: InvocationId | undefined;
    /** The status of the run that `handledBy` names. */
    readonly handler: string | undefined;
  }[];
}

export type ControllerEntry =
  | OrderEntry
  | HeldRunsEntry
  | HistoryFullEntry
  | HandOverEntry
  | NoteRemovedEntry
  | LinkRemovedEntry
  | OutdatedRecordsEntry
  | JointLogEntry
  | RequestedEntry
  | LookedUpEntry
  | ServiceCallEntry
  | SecondPhaseEntry
  | ClockSetEntry
  | ControllerSavedEntry
  | CopiesEntry
  | BatchPartsEntry
  | EffectsEntry;
