/**
 * The task and the limits of a build, which the server and the build process share.
 */
import type { Artifact, Failure, FunctionWarning, Result } from '@stormglass/core';
import type { BuildPlan, PlannedImport } from '../host/analyze-function.ts';

/** CPU time, so that a busy machine refuses no source. */
export const BUILD_MS_MAX = 30_000;
/**
 * On the clock. A build that has not had its CPU time by then is given up, through no fault of its source.
 */
export const BUILD_WAIT_MS_MAX = 120_000;
export const BUILD_MEMORY_MB_MAX = 768;
/** On standard error before a build ends itself at its memory limit. */
export const MEMORY_LIMIT_NOTICE = 'The build reached its memory limit.';
/** Likewise at its limit of CPU time. */
export const TIME_LIMIT_NOTICE = 'The build reached its time limit.';

/** Each line of standard input has one of these as JSON. Standard output gets a line with its answer. */
export interface BuildTask {
  readonly plan: BuildPlan;
  /** `root` has the package's `node_modules`. */
  readonly packages: readonly {
    readonly name: string;
    readonly version: string;
    readonly root: string;
  }[];
  /** The folders of the server's own code, where the stand-ins for Node's modules are. */
  readonly codePaths: readonly string[];
}

export interface Bundled extends Artifact {
  /** About its packages. */
  readonly warnings?: readonly FunctionWarning[];
}

export interface BuildAnswer {
  readonly built: Result<Bundled>;
  /** Whether the builds so far have left the process enough memory for another. */
  readonly hasRoom: boolean;
}

export const importsOfPackage = (
  plan: BuildPlan,
  name: string | undefined,
): readonly PlannedImport[] =>
  plan.modules
    .flatMap(({ imports }) => imports)
    .filter(({ target }) => target.kind === 'package' && target.name === name);

/** Points at the author's import, if it is known. */
export const unsupported = (detail: string, at: PlannedImport | undefined): Failure => ({
  type: 'unsupported-module',
  detail,
  module: at?.specifier,
  ...at?.place,
});
