/**
 * Adding, changing and deleting a trigger of the DAG. The server has the triggers, so a document has only the
 * changes that are still to be published.
 */
import type { DagDocument, TriggerChange } from '../document.ts';

export interface SetTrigger extends TriggerChange {
  readonly type: 'set-trigger';
}

/** Deleting a trigger that was never published leaves no change. */
export function setTrigger(document: DagDocument, { name, body, etag }: SetTrigger): DagDocument {
  const others = document.triggers?.filter((trigger) => trigger.name !== name) ?? [];
  const isVoid = body === undefined && etag === undefined;
  return { ...document, triggers: isVoid ? others : [...others, { name, body, etag }] };
}
