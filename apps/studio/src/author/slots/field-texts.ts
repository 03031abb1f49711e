/** The words for a field's value, and for the way in which a chip reads it. Pure. */
import type { FieldChip } from '../../base/document/form-values.ts';
import { countText } from '../../base/text/format-amount.ts';
import { readable, UNKNOWN } from '../../base/blocks/preview.ts';

const LENGTH_MAX = 200;

/** The choice that a chip has for a missing field. While the editor asks for one, it has none. */
export function ifMissingOf({ else: standIn, leaveOut }: FieldChip, isAsked: boolean) {
  if (standIn !== undefined) return 'else';
  if (leaveOut === true) return 'leave';
  return isAsked ? undefined : 'fail';
}

/** `640`, `"eur"`, `3 fields`, or `?` */
export function shortText(value: unknown): string {
  if (value === undefined) return 'missing';
  if (value === UNKNOWN) return '?';
  if (value instanceof Uint8Array) return countText(value.length, 'byte');
  if (Array.isArray(value)) return countText(value.length, 'item');
  if (typeof value === 'object' && value !== null)
    return countText(Object.keys(value).length, 'field');
  return readable(JSON.stringify(value)).slice(0, LENGTH_MAX);
}
