/**
 * Creating a function from nothing but a name: it is registered at once, so that it has ports and can be run.
 */
import type { FunctionBody } from '@stormglass/contract';
import { NAME_PATTERN } from '@stormglass/core';
import type { FunctionName } from '@stormglass/core';
import { functionStore, rememberFunction } from './function-store.ts';
import { functionTemplate } from './function-template.ts';
import { putFunction } from '../api/functions.ts';
import { isConflict } from '../api/precondition.ts';

const takenText = (name: string): string => `There is already a ${name}.`;

/** Why a name cannot be given to a new function, or `undefined`. */
export function nameErrorOf(name: string): string | undefined {
  if (name === '') return 'A function needs a name.';
  if (!NAME_PATTERN.test(name)) return 'Letters, digits, - and _; a letter or _ first; 64 at most.';
  const isTaken = functionStore.getState().functions?.has(name) ?? false;
  return isTaken ? takenText(name) : undefined;
}

/** Resolves to an error message, or to `undefined` on success. */
export async function createFunction(
  name: FunctionName,
  body: FunctionBody = { source: functionTemplate(name) },
): Promise<string | undefined> {
  const error = nameErrorOf(name);
  if (error !== undefined) return error;
  const answer = await putFunction(name, body, undefined);
  if (!answer.ok) return isConflict(answer) ? takenText(name) : answer.problem.detail;
  rememberFunction({ ...answer.value, source: body.source });
  return undefined;
}
