/**
 * The requests of clients that leave notes, as plain data. They count among the service steps.
 */
import type { ConsistencyLevel, Key } from '@stormglass/core';

/** Runs a function that writes, and starts further runs. */
export interface StartStep {
  readonly do: 'start';
  /** Unique in the scenario. */
  readonly name: string;
  readonly level: ConsistencyLevel;
  readonly runs: number;
  /** Asks for a 202, so that any machine may run the starter. */
  readonly isAsync: boolean;
  /** The starter throws at its end. */
  readonly fails: boolean;
  /** The starter commits its starts immediately, before it may fail. */
  readonly flushes?: boolean | undefined;
  /** The started runs are suspended for this long. */
  readonly afterMs?: number | undefined;
}

/** Puts a key trigger, until that is answered. Only one client names it. */
export interface WatchStep {
  readonly do: 'watch';
  readonly name: string;
  readonly level: ConsistencyLevel;
  /** How long its function takes. */
  readonly workMs: number;
  /** It watches the keys of this other trigger, in place of its own. */
  readonly beside?: string | undefined;
  /**
   * - `off`: the trigger is not enabled.
   * - `suspends`: each run waits for a year when it has done its work.
   * - `echoes`: each run changes its key again.
   * - `each`: it has `on` with all causes, and each run adds its {@link SeenChange}.
   */
  readonly manner?: 'off' | 'suspends' | 'echoes' | 'each' | undefined;
}

/** Changes a key that the trigger of this name watches, if the client's `watch` was answered. */
export interface TouchStep {
  readonly do: 'touch';
  /** `<trigger>/<key>`. */
  readonly name: string;
  /** `null` deletes the key. The trigger's function throws at a negative one. */
  readonly version: number | null;
  /** By default the client writes the key itself. */
  readonly by?: 'call' | 'accepted run' | 'import' | undefined;
  /**
   * By default a put or a delete. Only functions merge, update and flush, and only clients have an
   * idempotency key. `replicas` changes nothing, but asks for them.
   */
  readonly how?: 'expiry' | 'merge' | 'update' | 'flush' | 'idempotent' | 'replicas' | undefined;
  /** The function also writes keys of other storage nodes. */
  readonly isSpread?: boolean | undefined;
  /** The level of the function's run. */
  readonly level?: ConsistencyLevel | undefined;
}

/** Runs a function that writes, and resumes or cancels a run that waits. */
export interface SignalStep extends Pick<
  StartStep,
  'name' | 'level' | 'isAsync' | 'fails' | 'flushes'
> {
  readonly do: 'signal';
  readonly how: 'resume' | 'cancel';
  /** The client starts the run this long before. Without it, the function itself does, in the same commit. */
  readonly startsBeforeMs?: number | undefined;
}

export type NoteStep = StartStep | SignalStep | WatchStep | TouchStep;

/** How long a value of `expiry` lives. */
export const TOUCH_TTL_MS = 700;

/**
 * The keys of the starter `name`, and of the run that it starts as `name/index`. Both add 1 and put a mark,
 * and the second also puts the time.
 */
export const startKeysOf = (name: string): readonly [count: Key, mark: Key, began: Key] => [
  `~/started/${name}`,
  `~/mark/${name}`,
  `~/began/${name}`,
];

/**
 * The sender of a signal adds 1 to the first key, and puts a mark and the id of its target. Each resume of
 * that run adds 1 to the fourth, and copies the mark into the last.
 */
export const signalKeysOf = (
  name: string,
): readonly [ends: Key, mark: Key, target: Key, resumes: Key, read: Key] => [
  `~/signalled/${name}`,
  `~/mark/${name}`,
  `~/target/${name}`,
  `~/resumes/${name}`,
  `~/read/${name}`,
];

/**
 * A trigger's run adds 1 to the second key, copies the first into the third, and adds its
 * {@link RunSpan} to the fourth.
 */
export const watchKeysOf = (
  name: string,
): readonly [watched: Key, runs: Key, copy: Key, spans: Key] => [
  `~/watched/${name}`,
  `~/runs/${name}`,
  `~/copy/${name}`,
  `~/spans/${name}`,
];

/** The key that has the value which the update to `version` has read. */
export const replacedKeyOf = (name: string, version: unknown): Key =>
  `~/replaced/${name}/${String(version)}`;

export type RunSpan = readonly [beganUs: number, endedUs: number, by: string | null];

/**
 * The change that a run of a trigger with `on` got. It stands where the others have their {@link RunSpan}.
 */
export type SeenChange = readonly [
  cause: string,
  before: number | null,
  value: number | null,
  atUs: number,
  call: string,
];

/** The trigger and the key in the name of a touch. */
export function partsOfTouch(name: string): readonly [trigger: string, key: string] {
  const [trigger = ''] = name.split('/', 1);
  return [trigger, name.slice(trigger.length)];
}
