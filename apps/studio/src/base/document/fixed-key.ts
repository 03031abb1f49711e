/** Finds an idempotency key that all runs of a block would share. Pure. */
import { type DagShape, isIdempotencyHeader, type NodeId } from '@stormglass/core';
import { blockOf } from './block-functions.ts';
import { chipsOf, type FormValue, leavesOf, shapeOf } from './form-values.ts';
import { type FormOf, storedFormOf } from './forms.ts';
import { chipsIn, innerOf, type Member, type Template, templateOfPort } from './templates.ts';

/** Whether a header, or a member of a body, holds an idempotency key. Services name both alike. */
export const isKeyMember = ([name, value]: Member): boolean =>
  isIdempotencyHeader(name.trim()) &&
  ('text' in value || ('value' in value && typeof value.value === 'number'));

/** The name of the first header, or member at any depth, that has such a key. */
function fixedKeyIn(...templates: readonly (Template | undefined)[]): string | undefined {
  for (const template of templates.filter((candidate) => candidate !== undefined)) {
    const own = ('members' in template ? template.members : []).find(
      (member) => isKeyMember(member) && chipsIn(member[1]).every((chip) => 'secret' in chip),
    );
    const name = own?.[0] ?? fixedKeyIn(...innerOf(template));
    if (name !== undefined) return name;
  }
  return undefined;
}

function isFixed(value: FormValue): boolean {
  const isOne =
    typeof value === 'string' ||
    typeof value === 'number' ||
    ['text', 'chip'].includes(shapeOf(value).kind);
  return isOne && chipsOf(value).every((chip) => '$secret' in chip);
}

/** As {@link fixedKeyIn}, for a block with a form. */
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
    if (stored !== undefined)
      return (stored.block === 'row' ? stored.row : [{ ...stored, id: node.id }]).flatMap(
        (form) => {
          const name = form.block === 'request' ? fixedKeyOfForm(form) : undefined;
          return name === undefined ? [] : { node: form.id, name };
        },
      );
    const name =
      blockOf(node) === 'request'
        ? fixedKeyIn(templateOfPort(node, 'headers'), templateOfPort(node, 'body'))
        : undefined;
    return name === undefined ? [] : { node: node.id, name };
  });

export const FIXED_KEY_EFFECT =
  'is the same in all runs. The service would act only on the first request, and give the ' +
  'same answer to all others.';
