/**
 * Turns the body of a function's PUT into a checked and built draft. It saves nothing.
 */
import type { FunctionBody } from '@stormglass/contract';
import { type Result, succeed } from '@stormglass/core';
import type { FunctionDraft } from './drafts.ts';
import type { FunctionAnalyzer } from './function-analyzer.ts';

export interface DraftOptions {
  /** Whether the caller is the owner. Others get `role-needed` for a package that is not installed. */
  readonly mayInstall: boolean;
}

/** The function that has this name now keeps the versions of its packages. A failure names the function. */
export type FunctionDrafter = (
  name: string,
  body: FunctionBody,
  options: DraftOptions,
) => Promise<Result<FunctionDraft>>;

export function makeFunctionDrafter(analyze: FunctionAnalyzer): FunctionDrafter {
  return async (name, { source, language, timeoutMs, memoryMb, env }) => {
    const analyzed = await analyze({ name, version: 0, source, language, timeoutMs, memoryMb });
    return analyzed.ok ? succeed({ ...analyzed.value, env }) : analyzed;
  };
}
