/**
 * A free node id made from a function's name: `square`, then `square2`, `square3`.
 */
import type { NodeId } from '@stormglass/core';
import type { DagDocument } from './document.ts';
import { isFieldChip, originOf } from './form-values.ts';
import { chipsInForm, storedFormOf } from './forms.ts';

const ID_LENGTH_MAX = 64;

/** The ids of the nodes, and of the blocks in boxes. */
export const takenIds = ({ nodes }: Pick<DagDocument, 'nodes'>): ReadonlySet<NodeId> =>
  new Set(
    nodes.flatMap((node) => {
      const form = storedFormOf(node);
      return [node, ...(form?.block === 'row' ? form.row : [])].map(({ id }) => id);
    }),
  );

/**
 * With those that chips or idempotency keys still have. A new card with such a name would silently become
 * their source, or share that key.
 */
export function reservedIds(document: DagDocument): ReadonlySet<NodeId> {
  const forms = document.nodes.flatMap((node) => storedFormOf(node) ?? []);
  const sources = forms.flatMap(chipsInForm).flatMap((chip) => {
    if ('$link' in chip) return chip.$link;
    return (isFieldChip(chip) ? originOf(chip).node : undefined) ?? [];
  });
  const ofPorts = document.unfilled?.flatMap(({ chip }) => chip?.from ?? []) ?? [];
  const rows = forms.flatMap((form) => (form.block === 'row' ? form.row : []));
  const ofKeys = rows.flatMap(({ firstId }) => firstId ?? []);
  return new Set([...takenIds(document), ...sources, ...ofPorts, ...ofKeys]);
}

export const unusedNodeId = (document: DagDocument, base: string): NodeId =>
  idBeside(reservedIds(document), base);

export function idBeside(taken: ReadonlySet<NodeId>, base: string): NodeId {
  if (!taken.has(base)) return base;
  for (let count = 2; ; count++) {
    const suffix = String(count);
    const id = base.slice(0, ID_LENGTH_MAX - suffix.length) + suffix;
    if (!taken.has(id)) return id;
  }
}
