/**
 * The entries of a history that concern the controller's services: accepted invocations, schedules, changes
 * of what machines copy, and batches.
 */
import type { Failure, InvocationId, Key } from '@stormglass/core';

/** A request to the services has ended. */
export interface RequestedEntry {
  readonly kind: 'requested';
  readonly atUs: number;
  /** The `do` of its step, `twin` for the synchronous call beside an accepted one, or `resume`. */
  readonly what:
    | 'accept'
    | 'twin'
    | 'approve'
    | 'resume'
    | 'schedule'
    | 'unschedule'
    | 'change'
    | 'batch'
    | 'start'
    | 'watch'
    | 'touch';
  readonly name: string;
  /** `unanswered`: the controller was lost, and the request may have taken effect. */
  readonly outcome: 'ok' | 'unanswered' | Failure['type'];
  readonly version?: number | null | undefined;
  /** The invocation that the answer names. */
  readonly run?: InvocationId | undefined;
  /** The answer was a 202, and no result. */
  readonly isAccepted?: boolean | undefined;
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
  /** All faults have healed, and the run has had the time to end. */
  readonly isLast: boolean;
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
}

/** The simulated history has one record for each run that has ended, under this and the run's id. */
export const HISTORY_PREFIX = 'history/';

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

export type ControllerEntry =
  | RequestedEntry
  | LookedUpEntry
  | ServiceCallEntry
  | ControllerSavedEntry
  | CopiesEntry
  | BatchPartsEntry
  | EffectsEntry;
