/**
 * Keeps the values of a space's secrets, and all credentials, out of the records of runs.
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
  /** Whether the secrets have reached this machine. No run may start until they have. */
  readonly isReady: boolean;
  readonly whenReady: () => Promise<Failure | undefined>;
  /** The values that functions get. `undefined` if there are none. */
  readonly readable: ReadableSecrets | undefined;
  /** Identifies the current state of this space's secrets. `undefined` if there are none. */
  readonly secretsStamp: string | undefined;
  /** The arguments with placeholders for the values of secrets that functions may not read. */
  readonly withPlaceholders: (args: ArgumentMap) => ArgumentMap;
  /** Starts hiding the run's `unrecorded` parts, until a while after `endRun`. */
  readonly beginRun: (id: InvocationId, unrecorded: Unrecorded) => void;
  /** Like `beginRun`, for the credentials that the run meets. They are then hidden under any name. */
  readonly noteArguments: (id: InvocationId, args: ArgumentMap) => void;
  readonly noteText: (segment: InvocationId, text: string) => void;
  readonly endRun: (id: InvocationId) => void;
  readonly inArguments: (id: InvocationId, args: ArgumentMap) => ArgumentMap;
  /** Whether `inArguments` omits an entire value. */
  readonly dropsArguments: (id: InvocationId, args: ArgumentMap) => boolean;
  /** Whether the run's endpoint keeps arguments and results out of the history. */
  readonly dropsBodies: (id: InvocationId) => boolean;
  readonly inAnswer: (answer: InvocationAnswer) => InvocationAnswer;
  readonly inEvent: (entry: LogEntry) => LogEntry;
  readonly inJson: (id: InvocationId, json: string) => string;
  /** Masks text that may be truncated in the middle of a secret's value. */
  readonly inText: (id: InvocationId, text: string) => string;
  /**
   * Masks text reversibly, for saved text that a function needs intact after a restart. `unseal` restores it.
   */
  readonly seal: (text: string, parameter?: string) => string;
  /** Like `seal`, also for the credentials that the run has met under other names. */
  readonly sealIn: (id: InvocationId, json: string) => string;
  /** Like `sealIn`, for any text. `unseal` restores each of its characters. */
  readonly sealTextIn: (id: InvocationId, text: string) => string;
  /** Like `seal`, also where one argument has the credential of another. */
  readonly sealArguments: (args: ArgumentMap) => ArgumentMap;
  /** A result, encrypted for the caller who has started its run. `undefined` if the record shows it whole. */
  readonly sealResult: (id: InvocationId, json: string, caller: string) => string | undefined;
  /** `undefined` for any other caller. */
  readonly unsealResult: (sealed: string, caller: string) => string | undefined;
  /** Like `seal`, for text that is a credential as a whole. */
  readonly sealCredential: (value: string) => string;
  readonly unseal: (sealed: string) => string;
}
