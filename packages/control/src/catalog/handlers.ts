/**
 * Validates the `onFailure` handlers among the definitions of a space.
 */
import {
  type DagOf,
  type Failure,
  type FunctionOf,
  checkHandler,
  signaturesOf,
} from '@stormglass/core';
import type { DefinitionKind } from '../protocol/program.ts';
import type { DagDraft, FunctionDraft } from './drafts.ts';

type Draft = DagDraft | FunctionDraft;

export const kindOf = (draft: Draft): DefinitionKind => ('nodes' in draft ? 'dag' : 'function');

/**
 * Checks that the definition's failure handler is valid among the definitions in `find`. A definition may be
 * its own handler.
 */
export function checkOnFailure(
  draft: Draft,
  find: { readonly function: FunctionOf; readonly dag: DagOf },
): Failure | undefined {
  if (draft.onFailure === undefined) return undefined;
  const signatureOf = signaturesOf(
    (name) => (name === draft.name && 'source' in draft ? draft : find.function(name)),
    (name) => (name === draft.name && 'nodes' in draft ? draft : find.dag(name)),
  );
  const refusal = checkHandler(draft.onFailure, signatureOf);
  return refusal && { ...refusal, [kindOf(draft)]: draft.name };
}

/** Refuses to delete a definition that is the failure handler of a remaining definition. */
export function handlerInUse(
  kind: DefinitionKind,
  name: string,
  staying: readonly Draft[],
): Failure | undefined {
  const user = staying.find(({ onFailure }) => onFailure?.[kind] === name);
  if (user === undefined) return undefined;
  const detail =
    `${name} is the "onFailure" of ${kindOf(user)}s/${user.name}, so it cannot be deleted. ` +
    'Change or delete that first.';
  return { type: `${kind}-in-use`, detail, [kindOf(user)]: user.name, [kind]: name };
}
