/**
 * Type guards and short descriptions for the values in a request's body.
 */

export const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export const isReference = (value: unknown): value is { readonly $ref: unknown } =>
  isRecord(value) && Object.hasOwn(value, '$ref') && Object.keys(value).length === 1;

const VALUE_SHOWN_MAX = 80;

/** Describes a received value briefly, for an error message. */
export function shown(value: unknown): string {
  if (value === undefined) return 'nothing';
  if (Array.isArray(value)) return 'an array';
  if (typeof value === 'object' && value !== null) return 'an object';
  const text =
    JSON.stringify(typeof value === 'string' ? value.slice(0, VALUE_SHOWN_MAX) : value) ??
    typeof value;
  return text.length <= VALUE_SHOWN_MAX ? text : `${text.slice(0, VALUE_SHOWN_MAX)}…`;
}
