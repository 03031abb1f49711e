/**
 * The query of a list of keys in the order of their names, whose cursor is the last key of a page.
 */
import {
  isKey,
  type Key,
  KEY_LENGTH_MAX,
  KEY_PAGE_SIZE_DEFAULT,
  KEY_PAGE_SIZE_MAX,
} from '@stormglass/core';
import * as z from 'zod';

export const cursorOf = (key: Key): string => Buffer.from(key, 'utf8').toString('base64url');

/** Decodes a cursor into the last key of the previous page; `undefined` if the cursor is invalid. */
export function keyOf(cursor: string): Key | undefined {
  const key = Buffer.from(cursor, 'base64url').toString('utf8');
  return isKey(key) && cursorOf(key) === cursor ? key : undefined;
}

export const keyPageQuery = z.object({
  contains: z.string().max(KEY_LENGTH_MAX).default(''),
  cursor: z
    .string()
    .refine((text) => keyOf(text) !== undefined, 'expected a cursor from an earlier page')
    .optional(),
  limit: z.coerce.number().int().min(1).max(KEY_PAGE_SIZE_MAX).default(KEY_PAGE_SIZE_DEFAULT),
});
