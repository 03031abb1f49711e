/** Publishes the changes that a draft makes to its DAG's triggers. */
import { deleteTrigger, listTriggers, orAbsent } from '@stormglass/client';
import type { Problem } from '@stormglass/contract';
import type { DagName } from '@stormglass/core';
import type { Backend } from '../../base/backend/backend.ts';
import type { DagDocument, TriggerChange } from '../../base/document/document.ts';

/** The fields of a bundle for the new and changed triggers. */
export function triggerFieldsOf(
  dag: { readonly name: DagName; readonly document: DagDocument } | undefined,
) {
  const put = dag?.document.triggers?.filter(({ body }) => body !== undefined) ?? [];
  const triggers = put.map(({ name, body }) => ({ ...body, name, dag: dag?.name }));
  return put.length === 0 ? {} : { triggers, enableTriggers: true };
}

/**
 * The problem if the server's trigger is no longer the one with which a change began. A bundle has no
 * precondition for triggers, so this is asked right before it is sent.
 */
export async function findUnseenChange(
  backend: Backend,
  changes: readonly TriggerChange[],
): Promise<Problem | undefined> {
  if (changes.length === 0) return undefined;
  const listed = await listTriggers(backend);
  if (!listed.ok) return listed.problem;
  const unseen = changes.find(({ name, body, etag }) => {
    const now = listed.value.find((one) => one.name === name)?.etag;
    return now !== etag && (now ?? body) !== undefined;
  });
  return (
    unseen && {
      type: 'precondition-failed',
      title: 'A trigger has changed',
      status: 412,
      detail: `The trigger ${unseen.name} has changed on the server since your draft began. Change it again in the start’s panel to replace that, or undo your change.`,
    }
  );
}

/** A bundle deletes nothing, so this follows it. Resolves to the refusals, by trigger. */
export async function deleteTriggers(
  backend: Backend,
  changes: readonly TriggerChange[],
): Promise<ReadonlyMap<string, Problem>> {
  const gone = changes.filter(({ body }) => body === undefined);
  const responses = await Promise.all(
    gone.map(async ({ name }) => [name, orAbsent(await deleteTrigger(backend, name))] as const),
  );
  return new Map(
    responses.flatMap(([name, one]) => (one.ok ? [] : [[name, one.problem] as const])),
  );
}
