/**
 * Lists the keys of a `storage.get` and the answers in its reply. Both messages keep the first key in
 * separate fields.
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
