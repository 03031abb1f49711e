/**
 * The ports through which a function's source is analysed, built and tried. The server does that on threads
 * and in processes of their own.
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

/** The function that has this name now keeps the versions of its packages. A failure names the function. */
export type FunctionDrafter = (
  name: string,
  body: FunctionBody,
  options: DraftOptions,
) => Promise<Result<FunctionDraft>>;

/** Runs each function's top level. Resolves to those that loaded only up to a request which they await. */
export type FunctionLoader = (
  definitions: readonly FunctionDefinition[],
) => Promise<Result<readonly string[]>>;

/** Loads these saved functions where their calls will run. Resolves to a warning for each that has failed. */
export type FunctionWarmer = (
  names: readonly string[],
) => Promise<readonly { readonly function: string; readonly detail: string }[]>;
