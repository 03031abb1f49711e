/**
 * The placeholders of secrets, as the server and its workers make them from a key that they share.
 */
import { createHmac } from 'node:crypto';
import {
  MAIN_SPACE,
  PLACEHOLDER_TAG_LENGTH,
  type PlaceholderOf,
  placeholderText,
} from '@stormglass/core';

export const signedPlaceholders =
  (key: string): PlaceholderOf =>
  (space, name) => {
    const digest = createHmac('sha256', key).update(`${space ?? MAIN_SPACE}/${name}`);
    return placeholderText(name, digest.digest('hex').slice(0, PLACEHOLDER_TAG_LENGTH));
  };
