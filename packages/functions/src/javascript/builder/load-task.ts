/**
 * The task of a load check, which the server and the process that loads share.
 */
import type { FunctionDefinition } from '@stormglass/core';

/** Comes as JSON on standard input. Standard output gets a line with the outcome of each, until one fails. */
export interface LoadTask {
  readonly definitions: readonly FunctionDefinition[];
  /** The names and values of the space's readable secrets. */
  readonly secrets: readonly (readonly [string, string])[];
  /** The socket at which the server starts Python's jails. Absent if no function is Python. */
  readonly launcherPath?: string | undefined;
}
