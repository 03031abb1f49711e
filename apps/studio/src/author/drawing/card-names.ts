/** The names that blocks get. Pure. */
import type { Card } from '../../base/blocks/drawing.ts';
import { stemOf } from '../../base/document/block-functions.ts';
import type { DagDocument } from '../../base/document/document.ts';
import { unusedNodeId } from '../../base/document/unused-node-id.ts';
import { waitsForValue } from '../../base/text/wait-outcomes.ts';
import { definitionOf, entryOf } from '../../base/blocks/kinds/table.ts';

/** Such as `put-order`; `undefined` unless the card still has its first name, and its form has a better one. */
export function betterNameOf({
  id,
  form,
  node,
}: Pick<Card, 'id' | 'form'> & Partial<Pick<Card, 'node'>>): string | undefined {
  // The library adds each wait as an approval.
  if (waitsForValue(node)) return stemOf(id) === 'approve' ? 'answer' : undefined;
  // A name with another status than the block's would mislead.
  const [, status] = /^respond-(\d{3})(?:-\d+)?$/u.exec(id) ?? [];
  const isStale = form?.block === 'respond' && status !== undefined && status !== `${form.status}`;
  if (form === undefined || (!isStale && stemOf(id) !== entryOf(form).firstName)) return undefined;
  return definitionOf(form).nodeName(form);
}

/** The second `respond-200` is `respond-200-2`, since a number right behind it would read as another status. */
export function unusedNameOf(document: DagDocument, name: string): string {
  const plain = unusedNodeId(document, name);
  if (plain === name || !/\d$/u.test(name)) return plain;
  for (let count = 2; ; count += 1)
    if (unusedNodeId(document, `${name}-${count}`) === `${name}-${count}`)
      return `${name}-${count}`;
}
