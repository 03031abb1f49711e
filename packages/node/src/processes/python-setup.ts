/**
 * The parts of a machine's Python that the jails of its functions need.
 */
import type { BlobTable, PythonPackages, Result } from '@stormglass/core';
import type { BlobTree } from '../blobs/blob-folder.ts';
import type { Jail } from './jail.ts';

/** An interpreter that has a function's packages. */
export interface Environment {
  readonly executable: string;
  /** The folders that it needs besides those of the machine's interpreter. */
  readonly readPaths: readonly string[];
  /** Keeps it on the disk until the returned function is called. */
  readonly hold?: () => () => void;
}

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
  /** Installs the packages if need be. Fails as `unavailable`. */
  readonly environmentOf: (pins: PythonPackages) => Promise<Result<Environment>>;
}

export interface PythonAccess {
  /** The memory that all Python instances of the machine may take. */
  readonly memoryMb: number;
  /** The first call starts processes. A failure has the cause and its remedy. */
  readonly open: () => Promise<Result<PythonSetup>>;
  /** Fetches the blobs that this machine lacks. */
  readonly treeOf: (blobs: BlobTable) => Promise<Result<BlobTree>>;
}
