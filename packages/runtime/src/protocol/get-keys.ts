/**
 * The keys of a `storage.get` and of its reply. The first key has fields of its own.
 */
import type { Key } from '@stormglass/core';
import type { KeyAnswer } from './from-storage.ts';
import type { MessageOf } from './role-message.ts';

export const keysOfGet = ({ key, moreKeys = [] }: MessageOf<'storage.get'>): readonly Key[] => [
  key,
  ...moreKeys,
];

export const answersOfGet = (reply: MessageOf<'storage.get-result'>): readonly KeyAnswer[] => [
  reply,
  ...(reply.more ?? []),
];
