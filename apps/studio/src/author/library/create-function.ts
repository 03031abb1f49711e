/**
 * Creating a function from nothing but a name: it is registered at once, so that it has ports and can be run.
 */
import { isConflict, putFunction } from '@stormglass/client';
import type { FunctionBody } from '@stormglass/contract';
import { type FunctionName, NAME_PATTERN } from '@stormglass/core';
import type { Backend } from '../../base/backend/backend.ts';
import { functionStoreOf, rememberFunction } from '../../base/document/function-store.ts';

const takenText = (name: string): string => `There is already a ${name}.`;

/** Why a name cannot be given to a new function, or `undefined`. */
export function nameErrorOf(backend: Backend, name: string): string | undefined {
  if (name === '') return 'A function needs a name.';
  if (!NAME_PATTERN.test(name)) return 'Letters, digits, - and _; a letter or _ first; 64 at most.';
  const isTaken = functionStoreOf(backend).getState().functions?.has(name) ?? false;
  return isTaken ? takenText(name) : undefined;
}

/** Resolves to an error message, or to `undefined` on success. */
export async function createFunction(
  backend: Backend,
  name: FunctionName,
  body: FunctionBody = { source: functionTemplate(name) },
): Promise<string | undefined> {
  const error = nameErrorOf(backend, name);
  if (error !== undefined) return error;
  const response = await putFunction(backend, name, body, { ifAbsent: true });
  if (!response.ok) return isConflict(response) ? takenText(name) : response.problem.detail;
  rememberFunction(backend, {
    ...response.value,
    source: body.source,
    files: body.files,
    env: body.env,
  });
  return undefined;
}

const RESERVED = new Set(
  (
    'arguments await break case catch class const continue debugger default delete do else enum eval export extends ' +
    'false finally for function if implements import in instanceof interface let new null package private protected ' +
    'public return static super switch this throw true try typeof var void while with yield'
  ).split(' '),
);

const IDENTIFIER = /^[A-Za-z_$][A-Za-z0-9_$]*$/u;

/** The source of a new function. It is anonymous if `name` is not a valid JavaScript identifier. */
function functionTemplate(name: FunctionName): string {
  const own = IDENTIFIER.test(name) && !RESERVED.has(name) ? ` ${name}` : '';
  return `export default async function${own}(x, cloud) {
  // A key that nobody has written reads as undefined.
  const stored = await cloud.get('my-key')
  return stored ?? x
}
`;
}
