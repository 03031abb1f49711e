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
}

/** Changes a key that the trigger of this name watches, if the client's `watch` was answered. */
export interface TouchStep {
  readonly do: 'touch';
  /** `<trigger>/<key>`. */
  readonly name: string;
  /** `null` deletes the key. */
  readonly version: number | null;
}

export type NoteStep = StartStep | WatchStep | TouchStep;

/** The keys of the starter `name`, and of the run that it starts as `name/index`. Both add 1, and put a mark. */
export const startKeysOf = (name: string): readonly [count: Key, mark: Key] => [
  `~/started/${name}`,
  `~/mark/${name}`,
];

/** A trigger's run adds 1 to the second key, and copies the first into the third. */
export const watchKeysOf = (name: string): readonly [watched: Key, runs: Key, copy: Key] => [
  `~/watched/${name}`,
  `~/runs/${name}`,
  `~/copy/${name}`,
];
