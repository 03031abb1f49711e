/** Finds an idempotency key that all runs of a block would share. Pure. */
import { type DagShape, isIdempotencyHeader, type NodeId } from '@stormglass/core';
import { blockOf } from './block-functions.ts';
import { chipsIn, innerOf, type Member, type Template, templateOfPort } from './templates.ts';

/** Whether a header, or a member of a body, holds an idempotency key. Services name both alike. */
export const isKeyMember = ([name, value]: Member): boolean =>
  isIdempotencyHeader(name.trim()) &&
  ('text' in value || ('value' in value && typeof value.value === 'number'));

/** The name of the first header, or member at any depth, that has such a key. */
export function fixedKeyIn(...templates: readonly (Template | undefined)[]): string | undefined {
  for (const template of templates.filter((one) => one !== undefined)) {
    const own = ('members' in template ? template.members : []).find(
      (member) => isKeyMember(member) && chipsIn(member[1]).every((chip) => 'secret' in chip),
    );
    const name = own?.[0] ?? fixedKeyIn(...innerOf(template));
    if (name !== undefined) return name;
  }
  return undefined;
}

export interface FixedKey {
  readonly node: NodeId;
  readonly name: string;
}

export const fixedKeysOf = ({ nodes }: DagShape): FixedKey[] =>
  nodes.flatMap((node) => {
    const name =
      blockOf(node) === 'request'
        ? fixedKeyIn(templateOfPort(node, 'headers'), templateOfPort(node, 'body'))
        : undefined;
    return name === undefined ? [] : { node: node.id, name };
  });

export const FIXED_KEY_EFFECT =
  'is the same in all runs. The service would act for the first, and give all others that answer.';
