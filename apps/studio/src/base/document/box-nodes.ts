/** Keeps the three nodes of each *For each* consistent with each other. Pure. */
import type { DagNode } from '@stormglass/core';
import type { Command } from './command.ts';
import type { DagDocument } from './document.ts';
import { formCommand } from './form-command.ts';
import { isChip, isFieldChip, originOf } from './form-values.ts';
import { FORM_PORT, type FormOf, storedFormOf } from './forms.ts';

/** The member of a `KeyedItem` that has its name. */
const ITEM_KEY = 'id';

function itemCommands(node: DagNode, filter: FormOf<'each'>): Command[] {
  const stored = storedFormOf(node);
  if (stored?.block !== 'row') return [];
  const { isKeyed: wasKeyed, ...form } = stored;
  const isKeyed = (filter.keyBy ?? filter.onlyNew) !== undefined;
  const eachKey = isKeyed ? ITEM_KEY : wasKeyed ? undefined : node.eachKey;
  const continueOnError = filter.onlyNew === undefined ? node.continueOnError : true;
  return [
    formCommand({ ...node, eachKey, continueOnError }, isKeyed ? { ...form, isKeyed } : form),
  ];
}

/** A stored box stays as it is, until its key or its code changes. */
function uniqueByOf({ nodes }: DagDocument, list: DagNode, item: DagNode): string | undefined {
  const [listBefore, itemBefore] = [list, item].map((node) =>
    nodes.find(({ id }) => id === node.id),
  );
  const hasIt = [list, listBefore]
    .map(storedFormOf)
    .some((form) => form?.block === 'each' && form.uniqueBy !== undefined);
  const isChanged =
    listBefore !== undefined &&
    itemBefore !== undefined &&
    (itemBefore.eachKey !== item.eachKey || listBefore.function !== list.function);
  return hasIt || isChanged ? item.eachKey : undefined;
}

export const boxCommands = (before: DagDocument, { nodes }: DagDocument): Command[] =>
  nodes.flatMap((count) => {
    const form = storedFormOf(count);
    if (form?.block !== 'count') return [];
    const [list, item] = [form.items, form.results].map((value) =>
      isChip(value) && isFieldChip(value)
        ? nodes.find(({ id }) => id === originOf(value).node)
        : undefined,
    );
    const stored = storedFormOf(list);
    if (list === undefined || item === undefined || stored?.block !== 'each') return [];
    const { mayFail: _before, uniqueBy: _derived, keyBy, ...filter } = stored;
    const isRow = storedFormOf(item)?.block === 'row';
    const mayFail = item.continueOnError === true || stored.onlyNew !== undefined;
    const uniqueBy = isRow ? undefined : uniqueByOf(before, list, item);
    return [
      ...itemCommands(item, stored),
      formCommand(count, { ...form, isRow, mayFail }),
      // A function gets the bare item, so the first node cannot give it a key.
      formCommand(list, {
        ...filter,
        ...(isRow && keyBy && { keyBy }),
        ...(uniqueBy !== undefined && { uniqueBy }),
        ...(mayFail && { mayFail }),
      }),
    ];
  });

/** The random part keeps two boxes apart, also in different DAGs, and after one of them is deleted. */
export function newSeenPrefix(subject: string): string {
  const random = Math.random().toString(36).slice(2, 8);
  return `seen:${subject.replaceAll(/[^\w-]/gu, '').slice(0, 24) || 'items'}-${random}:`;
}

/** The prefix under which a box remembers its items, or did until *Only new items* was switched off. */
export function seenPrefixOf(node: DagNode): string | undefined {
  const form = storedFormOf(node);
  return form?.block === 'each' ? (form.onlyNew?.prefix ?? form.lastPrefix) : undefined;
}

/** A copy of a box must not take the items of its original for its own. */
export function withNewSeenPrefix(node: DagNode): DagNode {
  const form = storedFormOf(node);
  if (form?.block !== 'each' || seenPrefixOf(node) === undefined) return node;
  const { onlyNew, lastPrefix: _ofOriginal, ...plain } = form;
  const subject = onlyNew?.prefix.replaceAll(/^seen:|-\w+:$/gu, '') ?? '';
  const copy = onlyNew
    ? { ...plain, onlyNew: { ...onlyNew, prefix: newSeenPrefix(subject) } }
    : plain;
  return { ...node, arguments: { ...node.arguments, [FORM_PORT]: copy } };
}
