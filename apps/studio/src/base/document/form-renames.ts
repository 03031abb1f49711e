/** Makes a form follow the nodes that it names to their new names. Pure. */
import type { DagNode, NodeId } from '@stormglass/core';
import { chipAt, isFieldChip, originOf } from './form-values.ts';
import { FORM_PORT, mapFormChips, type StoredForm, storedFormOf } from './forms.ts';

export function renameInForm(form: StoredForm, named: (id: NodeId) => NodeId): StoredForm {
  const renamed = mapFormChips(form, (chip) => {
    if ('$link' in chip) return { $link: named(chip.$link) };
    if (!isFieldChip(chip)) return chip;
    const { node, ...rest } = originOf(chip);
    return node === undefined ? chip : { ...chip, ...chipAt({ node: named(node), ...rest }) };
  });
  return {
    ...renamed,
    ...('row' in renamed && { row: renamed.row.map((one) => ({ ...one, id: named(one.id) })) }),
    ...(form.from && { from: form.from.map((name) => name?.replace(/^[^:]+/u, named) ?? null) }),
  };
}

/** The same node, unless its form names one that is renamed. */
export function withRenamedChips(node: DagNode, named: (id: NodeId) => NodeId): DagNode {
  const before = storedFormOf(node);
  const after = before && renameInForm(before, named);
  return JSON.stringify(after) === JSON.stringify(before)
    ? node
    : { ...node, arguments: { ...node.arguments, [FORM_PORT]: after } };
}
