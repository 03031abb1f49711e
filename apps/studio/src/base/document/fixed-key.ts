/** Finds an idempotency key that all runs of a block would share. Pure. */
import { type DagShape, isIdempotencyHeader, type NodeId } from '@stormglass/core';
import { blockOf } from './block-functions.ts';
import { chipsIn, type Template, templateOfPort } from './templates.ts';

/** The name of its header. */
export const fixedKeyIn = (headers: Template | undefined): string | undefined =>
  headers !== undefined && 'members' in headers
    ? headers.members.find(
        ([name, value]) =>
          isIdempotencyHeader(name.trim()) && chipsIn(value).every((chip) => 'secret' in chip),
      )?.[0]
    : undefined;

export interface FixedKey {
  readonly node: NodeId;
  readonly header: string;
}

export const fixedKeysOf = ({ nodes }: DagShape): FixedKey[] =>
  nodes.flatMap((node) => {
    const header =
      blockOf(node) === 'request' ? fixedKeyIn(templateOfPort(node, 'headers')) : undefined;
    return header === undefined ? [] : { node: node.id, header };
  });

export const FIXED_KEY_EFFECT =
  'is the same in all runs. The service would act for the first, and give all others that answer.';
