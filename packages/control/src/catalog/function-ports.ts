/**
 * The ports that analyse, build and test-load a function's source. The server does this work in separate
 * threads and processes.
 */
import type { FunctionBody } from '@stormglass/contract';
import type { FunctionDefinition, Result } from '@stormglass/core';
import type { FunctionDraft } from './drafts.ts';

export interface DraftOptions {
  /** Whether the caller is the owner. Others get `role-needed` for a package that is not installed. */
  readonly mayInstall: boolean;
  /** The body comes from a folder, whose locked versions must fit its ranges. */
  readonly isDeploy?: boolean | undefined;
  /** Nothing will be saved, so a blob that is missing is only a warning. */
  readonly isDryRun?: boolean | undefined;
}

/**
 * Builds a draft. It keeps the package versions of the current function with this name. A failure names the
 * function.
 */
export type FunctionDrafter = (
  name: string,
  body: FunctionBody,
  options: DraftOptions,
) => Promise<Result<FunctionDraft>>;

/**
 * Runs each function's top-level code. Resolves to the functions that stopped early at an awaited request.
 */
export type FunctionLoader = (
  definitions: readonly FunctionDefinition[],
) => Promise<Result<readonly string[]>>;

/** Loads these saved functions where their calls will run. Resolves to a warning for each that has failed. */
export type FunctionWarmer = (
  names: readonly string[],
) => Promise<readonly { readonly function: string; readonly detail: string }[]>;
