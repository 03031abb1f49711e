/** Finds an idempotency key that all runs of a block would share. Pure. */
import { type DagShape, isIdempotencyHeader, type NodeId } from '@stormglass/core';
import { chipsOf, type FormValue, leavesOf, shapeOf } from './form-values.ts';
import { type FormOf, storedFormOf } from './forms.ts';

function isFixed(value: FormValue): boolean {
  const isOne =
    typeof value === 'string' ||
    typeof value === 'number' ||
    ['text', 'chip'].includes(shapeOf(value).kind);
  return isOne && chipsOf(value).every((chip) => '$secret' in chip);
}

/** The name of the first header, or member of the body at any depth, that has such a key. */
export const fixedKeyOfForm = ({
  headers = null,
  body = null,
}: FormOf<'request'>): string | undefined =>
  [...leavesOf([headers, body])]
    .flatMap(({ shape }) => (shape.kind === 'rows' ? shape.rows : []))
    .find(([name, value]) => isIdempotencyHeader(name) && isFixed(value))?.[0];

export interface FixedKey {
  readonly node: NodeId;
  readonly name: string;
}

export const fixedKeysOf = ({ nodes }: DagShape): FixedKey[] =>
  nodes.flatMap((node) => {
    const stored = storedFormOf(node);
    if (stored === undefined) return [];
    return (stored.block === 'row' ? stored.row : [{ ...stored, id: node.id }]).flatMap((form) => {
      const name = form.block === 'request' ? fixedKeyOfForm(form) : undefined;
      return name === undefined ? [] : { node: form.id, name };
    });
  });

export const FIXED_KEY_EFFECT =
  'is the same in all runs. The service would act only on the first request, and give the ' +
  'same answer to all others.';
