/**
 * The pool's view of the places where code runs. A sandbox is an isolate or a Python jail, for one function
 * version. An instance is a realm or a process in it, and ends with it.
 */
import type { FunctionDefinition } from '@stormglass/core';

export interface Sandbox {
  /** The sandbox was opened for one instance and gets no other. */
  isSeparate: boolean;
  /** The sandbox takes no further calls, and is disposed of when those in it have ended. */
  isRetired: boolean;
  /** The secrets that its code has asked for, each with the value that it got if that was readable. */
  readonly secrets: Map<string, string | undefined>;
  /** How many instances hold a part of its memory. */
  readonly instances: number;
  /** Whether another instance fits. */
  readonly hasRoom: boolean;
  /** Whether another instance would take nothing from the `memoryMb` of the others. */
  readonly hasReserveLeft: boolean;
  readonly memoryBytes: number;
  dispose(): void;
}

export interface Instance {
  readonly sandbox: Sandbox;
  /** A call is running or suspended in this instance. */
  isBusy: boolean;
  /** Whether a call has taken the instance since the last sweep. */
  isUsed: boolean;
  /** An earlier call left requests unanswered, so a module variable may hold a promise that never settles. */
  readonly hasDropped: boolean;
  /** The instance must not be used afterwards. */
  release(): void;
}

/** The memory that the sandboxes of one language share. */
export interface MemoryBudget {
  /** The most instances of one function. */
  readonly instancesMax: number;
  /** A function's additional instances are discarded after one to two such periods without use. */
  readonly idleMs: number;
  /** The limit on the sum of `memoryMb` over the function's sandboxes. */
  sandboxesMbMax(definition: FunctionDefinition): number;
  /**
   * By how much the budget would be exceeded with `roomMb` more.
   *
   * @param heldBytes the memory of this worker's sandboxes
   */
  excessBytes(heldBytes: number, roomMb: number): number;
}
