/** Creating a function as a draft. The server only checks it, so nobody else sees it yet. */
import { previewFunction } from '@stormglass/client';
import type { FunctionBody } from '@stormglass/contract';
import { type FunctionName, NAME_PATTERN } from '@stormglass/core';
import type { Backend } from '../../base/backend/backend.ts';
import {
  editFunction,
  type FunctionCode,
  functionStoreOf,
  type Language,
  setDraft,
  unpublishedOf,
} from '../../base/document/function-store.ts';
import { checkTyped } from '../saving/function-drafts.ts';

/** Why a name cannot be given to a new function, or `undefined`. */
export function nameErrorOf(backend: Backend, name: string): string | undefined {
  if (name === '') return 'A function needs a name.';
  if (!NAME_PATTERN.test(name)) return 'Letters, digits, - and _; a letter or _ first; 64 at most.';
  const state = functionStoreOf(backend).getState();
  const taken = state.functions?.get(name) ?? unpublishedOf(state, name);
  return taken && `There is already a ${name}.`;
}

/** Makes the body the draft of a function that is not published. Resolves to the reason for a refusal. */
export async function draftUnpublished(
  backend: Backend,
  name: FunctionName,
  body: FunctionBody,
): Promise<string | undefined> {
  const response = await previewFunction(backend, name, body);
  if (!response.ok) return response.problem.detail;
  const { etag: _etag, warnings: _warnings, breaks: _breaks, ...summary } = response.value;
  const { language, parameters, optional, usesCloud } = summary;
  const { source, files, env, project } = body;
  setDraft(backend, name, {
    source,
    language,
    signature: { parameters, optional, usesCloud },
    isChecked: true,
    unpublished: { ...summary, name, version: 0, source, files, env, project },
  });
  return undefined;
}

/** Resolves to an error message, or to `undefined` on success. */
export const createFunction = async (
  backend: Backend,
  name: FunctionName,
  body: FunctionBody = { source: functionTemplate(name) },
): Promise<string | undefined> =>
  nameErrorOf(backend, name) ?? draftUnpublished(backend, name, body);

/**
 * Gives a draft another language, and that language's starting text if it still has its own.
 * The server is asked immediately, since it may have no Python.
 */
export async function switchLanguage(
  backend: Backend,
  name: FunctionName,
  before: FunctionCode,
  language: Language,
): Promise<void> {
  const startOf = (one: Language) => (one === 'python' ? PYTHON_TEMPLATE : functionTemplate(name));
  const source = before.source === startOf(before.language) ? startOf(language) : before.source;
  editFunction(backend, name, { source, language });
  if ((before.language === 'python') !== (language === 'python')) await checkTyped(backend, name);
}

const PYTHON_TEMPLATE = `def main(x, cloud):
    # A key that nobody has written reads as the default.
    return cloud.get("my-key", x)
`;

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
