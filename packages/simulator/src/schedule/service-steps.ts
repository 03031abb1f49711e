/**
 * The requests that clients make to the controller's services, as plain data. Their runs and keys have checks
 * of their own, and stay out of the history that the checkers judge.
 */
import { type ConsistencyLevel, type InvocationId, type Key, segmentOfId } from '@stormglass/core';
import { isNoteId } from '@stormglass/runtime';
import type { ExitStep } from './exit-step.ts';
import type { NoteStep } from './note-steps.ts';
import type { LimitedStep } from './limited-step.ts';
import type { OrderStep } from './order-step.ts';
import type { RedeliveryStep } from './redelivery-step.ts';
import type { WaitingStep } from './waiting-step.ts';
import type { BankStep } from './bank-step.ts';
import type { BillStep } from './bill-step.ts';
import type { ChatStep } from './chat-step.ts';
import type { CheckpointsStep } from './checkpoints-step.ts';
import type { DeployStep } from './deploy-step.ts';
import type { ShapeStep } from './shape-step.ts';
import type { ShipStep } from './ship-step.ts';

/** Asks for a 202, and looks the invocation up. */
export interface AcceptStep {
  readonly do: 'accept';
  /** Unique in the scenario. */
  readonly name: string;
  readonly level: ConsistencyLevel;
  /** How long its function takes. */
  readonly workMs: number;
  /** With an idempotency key, a request without an answer is sent again. */
  readonly hasKey: boolean;
  /** Needs a key. An answered request is sent once more after this time. */
  readonly againAfterMs?: number | undefined;
  /** Needs a key. This long before, the same request goes to the next machine as a synchronous call. */
  readonly twinBeforeMs?: number | undefined;
}

/** Puts a trigger with a schedule, until that is answered. Only one client names it. */
export interface ScheduleStep {
  readonly do: 'schedule';
  readonly name: string;
  readonly level: ConsistencyLevel;
  readonly workMs: number;
  /** Its function throws. */
  readonly fails?: boolean | undefined;
  readonly due: { readonly everyMs: number } | { readonly onceInMs: number };
}

/** The things of which every machine has a copy. */
export type Copied = 'trigger' | 'API key' | 'function';

/** Puts or removes one entry. Only one client names it, with rising versions. */
export interface ChangeStep {
  readonly do: 'change';
  readonly subject: Copied;
  readonly name: string;
  /** `null` removes the entry. */
  readonly version: number | null;
}

/** Writes this version into keys, functions, a DAG and perhaps triggers. Only one client names it. */
export interface BatchStep {
  readonly do: 'batch';
  readonly name: string;
  readonly version: number;
  /** The last thing that a batch saves tells whether it was complete. */
  readonly endsWith: 'dag' | 'triggers' | 'history';
}

export type ServiceStep =
  | AcceptStep
  | WaitingStep
  | OrderStep
  | RedeliveryStep
  | LimitedStep
  | ExitStep
  | BankStep
  | BillStep
  | ShapeStep
  | ShipStep
  | DeployStep
  | ChatStep
  | CheckpointsStep
  | ScheduleStep
  | ChangeStep
  | BatchStep
  | NoteStep;

/** The function of accepted invocations and schedules. */
export const EFFECT_FUNCTION = 'leaveEffect';

/** The keys of these steps begin with this, and so come after all others. */
export const SERVICE_KEYS = '~/';

export const isServiceKey = (key: Key | undefined): boolean =>
  key?.startsWith(SERVICE_KEYS) === true;

/** Whether the invocation service has given the id. All other runs have the names of their steps. */
export const isServiceRun = (invocation: InvocationId): boolean =>
  /^i[\da-z]{13}(?:-m\d+|~\d+)?$/u.test(invocation) || isNoteId(segmentOfId(invocation).run);

/** The name under which the run of a due time leaves its effects. */
export const dueNameOf = (schedule: string, time: string): string => `${schedule}@${time}`;

/** A run adds 1 to the first key, and puts what it returns into the other two. */
export const effectKeysOf = (name: string): readonly [count: Key, left: Key, right: Key] => [
  `${SERVICE_KEYS}count/${name}`,
  `${SERVICE_KEYS}left/${name}`,
  `${SERVICE_KEYS}right/${name}`,
];
