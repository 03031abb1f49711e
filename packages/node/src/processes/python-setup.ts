/**
 * The parts of a machine's Python that the jails of its functions need.
 */
import type { Result } from '@stormglass/core';
import type { Jail } from './jail.ts';

export interface PythonSetup {
  readonly executable: string;
  /** The interpreter's own folders, and the system's files that its libraries need. */
  readonly readPaths: readonly string[];
  /** The folder that holds the package `stormglass`. */
  readonly runtimePath: string;
  /** `undefined` only where the owner has allowed that. */
  readonly jail: Jail | undefined;
  /** By label. */
  readonly devices: Readonly<Record<string, readonly string[]>>;
  /** The folders of the packages that the interpreter lacks, installed if need be. Fails as `unavailable`. */
  readonly foldersOf: (
    pins: Readonly<Record<string, string>>,
  ) => Promise<Result<readonly string[]>>;
}

export interface PythonAccess {
  /** The memory that all Python instances of the machine may take. */
  readonly memoryMb: number;
  /** The first call starts processes. A failure has the cause and its remedy. */
  readonly open: () => Promise<Result<PythonSetup>>;
}
