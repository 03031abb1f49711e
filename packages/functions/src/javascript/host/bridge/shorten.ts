/**
 * Texts that people read are cut at a length.
 */
import { slice } from './primordials.ts';

export const TEXT_LENGTH_MAX = 4_000;

export function shorten(text: string, length: number): string {
  return text.length > length ? `${slice(text, 0, length)}…` : text;
}
