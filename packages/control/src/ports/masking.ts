/**
 * Keeps the values of a space's secrets, and the credentials of its callers, out of the records of runs.
 */
import type { LogEntry } from '@stormglass/contract';
import type { Failure, InvocationId } from '@stormglass/core';
import type { ArgumentMap, InvocationAnswer, ReadableSecrets } from '@stormglass/runtime';

/** The parts of one run that the history must not keep. */
export interface Unrecorded {
  /** The caller's own tokens, passwords and cookies. */
  readonly credentials: readonly string[];
  /** Whether arguments and results are left out. */
  readonly bodies: boolean;
}

export interface RunMasking {
  /** Whether the secrets have reached this machine. No run may begin before. */
  readonly isReady: boolean;
  readonly whenReady: () => Promise<Failure | undefined>;
  /** The values that functions get. `undefined` if there are none. */
  readonly readable: ReadableSecrets | undefined;
  /** Differs for each state of each space's secrets. `undefined` if there are none. */
  readonly secretsStamp: string | undefined;
  /** The arguments with placeholders for the values of secrets that functions may not read. */
  readonly withPlaceholders: (args: ArgumentMap) => ArgumentMap;
  /** Holds from now until a while after `endRun`. */
  readonly beginRun: (id: InvocationId, unrecorded: Unrecorded) => void;
  readonly endRun: (id: InvocationId) => void;
  readonly inArguments: (id: InvocationId, args: ArgumentMap) => ArgumentMap;
  /** Whether `inArguments` leaves out a value as a whole. */
  readonly dropsArguments: (id: InvocationId, args: ArgumentMap) => boolean;
  /** Whether the run's endpoint keeps arguments and results out of the history. */
  readonly dropsBodies: (id: InvocationId) => boolean;
  readonly inAnswer: (answer: InvocationAnswer) => InvocationAnswer;
  readonly inEvent: (entry: LogEntry) => LogEntry;
  readonly inJson: (id: InvocationId, json: string) => string;
  /** The text may end in the middle of a value. */
  readonly inText: (id: InvocationId, text: string) => string;
  /** For text that is saved, and that a function needs whole after a restart. `unseal` undoes it. */
  readonly seal: (text: string) => string;
  readonly unseal: (sealed: string) => string;
}
