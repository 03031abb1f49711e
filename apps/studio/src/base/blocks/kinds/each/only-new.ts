/** The first values of the setting *Only new items*. */
import type { DagNode } from '@stormglass/core';
import { newSeenPrefix } from '../../../document/box-nodes.ts';
import type { DagDocument } from '../../../document/document.ts';
import { EMPTY, textValue } from '../../../document/form-values.ts';
import { storedFormOf } from '../../../document/forms.ts';
import { nodeIn } from '../../../document/outputs.ts';
import { currentDocument, type UndoHistory } from '../../../document/undo-history.ts';
import { fieldName } from '../../node-names.ts';
import type { FormOfKind } from '../block.ts';

export const NEW_ITEMS_DEFAULT = 100;
export const NEW_ITEMS_MAX = 1_000;

/** @param prefix an earlier one of this box, so that switching the setting off and on forgets nothing */
export const withOnlyNew = (
  form: FormOfKind<'each'>,
  prefix = newSeenPrefix(fieldName(form.list)),
): FormOfKind<'each'> => ({
  ...form,
  onlyNew: { atMost: NEW_ITEMS_DEFAULT, prefix },
  by: form.keyBy === undefined ? EMPTY : textValue([{ $item: form.keyBy.replace(/^\.$/u, '') }]),
});

function prefixOf(node: DagNode | undefined): string | undefined {
  const form = storedFormOf(node);
  return form?.block === 'each' ? form.onlyNew?.prefix : undefined;
}

/**
 * The prefix that the box had last, in this draft or as it is published. A new box may have the name of a
 * renamed or deleted one, and with that box's prefix it would skip items that it has never run.
 * @param list the id of the box's first node
 */
export function earlierPrefixOf(
  list: string,
  history: UndoHistory,
  saved?: DagDocument,
): string | undefined {
  const documents = [...(saved ? [saved] : []), ...history.documents.slice(0, history.done)];
  const nodes = documents.map((document) => nodeIn(document, list));
  const inUse = new Set(currentDocument(history).nodes.map(prefixOf));
  return nodes
    .slice(nodes.lastIndexOf(undefined) + 1)
    .map(prefixOf)
    .findLast((prefix) => prefix !== undefined && !inUse.has(prefix));
}
