/**
 * A small record that is one JSON text, in ASCII.
 */
import type * as z from 'zod';
import type { StoreEntry } from '../../ports/store.ts';

const escaped = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;

export function jsonEntry(key: string, value: unknown): StoreEntry {
  const text = JSON.stringify(value).replaceAll(/[^ -~]/gu, (character) =>
    character.split('').map(escaped).join(''),
  );
  const bytes = new Uint8Array(text.length);
  for (let at = 0; at < text.length; at += 1) bytes[at] = text.charCodeAt(at);
  return { key, bytes };
}

export const parseJsonRecord = <T>(schema: z.ZodType<T>, bytes: Uint8Array): T =>
  schema.parse(JSON.parse(bytes.reduce((text, byte) => text + String.fromCharCode(byte), '')));
