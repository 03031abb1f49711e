/** Publishes the changes that a draft makes to its DAG's triggers. Pure. */
import type { Problem, TriggerDetail } from '@stormglass/contract';
import type { DagName } from '@stormglass/core';
import type { SetTrigger } from '../../base/document/commands/set-trigger.ts';
import type { TriggerChange } from '../../base/document/document.ts';
import { unusedName } from '../triggers/trigger-form.ts';

/** The fields of a bundle that save and delete the triggers. */
export function triggerFieldsOf(dag: DagName | undefined, changes: readonly TriggerChange[]) {
  const triggers = changes.flatMap(({ name, body }) => (body ? { ...body, name, dag } : []));
  const deleteTriggers = changes.flatMap(({ name, body }) => (body ? [] : name));
  return {
    ...(triggers.length > 0 && { triggers, enableTriggers: true }),
    ...(deleteTriggers.length > 0 && { deleteTriggers }),
  };
}

/**
 * The commands that keep a draft away from the triggers of others, which may have taken its names since it
 * was drawn. A trigger of the draft gets a free name, and the deletion of one that is no longer the DAG's is
 * dropped. @param dag `undefined` if the DAG has not been published
 */
export function ownNameCommands(
  dag: DagName | undefined,
  changes: readonly TriggerChange[],
  listed: readonly TriggerDetail[],
): SetTrigger[] {
  const taken = [...listed, ...changes].map(({ name }) => name);
  return changes.flatMap(({ name, body }): SetTrigger[] => {
    const holder = listed.find((trigger) => trigger.name === name);
    const isOwn =
      holder === undefined ? body !== undefined : dag !== undefined && holder.dag === dag;
    if (isOwn) return [];
    const dropped = { type: 'set-trigger', name } as const;
    if (body === undefined) return [dropped];
    const free = unusedName(name.replace(/-\d+$/u, ''), taken);
    taken.push(free);
    return [dropped, { type: 'set-trigger', name: free, body }];
  });
}

/** The problem if the server's trigger is no longer the one with which a change began. */
export function unseenChangeOf(
  changes: readonly TriggerChange[],
  listed: readonly TriggerDetail[],
): Problem | undefined {
  const unseen = changes.find(
    ({ name, etag }) => listed.find((one) => one.name === name)?.etag !== etag,
  );
  return (
    unseen && {
      type: 'precondition-failed',
      title: 'A trigger has changed',
      status: 412,
      detail: `The trigger ${unseen.name} has changed on the server since your draft began. Change it again in the start’s panel to replace that, or undo your change.`,
    }
  );
}
