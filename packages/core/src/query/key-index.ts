/**
 * The definition of an index (docs/reference/cloud.md#indexes), and its limits.
 */
import { KEY_LENGTH_MAX } from '../base/ids.ts';
import { MAIN_SPACE, type SpaceId } from '../base/space.ts';

/** An order of the keys under a prefix. Without fields, it is the order of the keys' own names. */
export interface KeyIndex {
  readonly prefix: string;
  readonly fields: readonly string[];
  /**
   * Whether brackets in a field are path syntax. If not, they are part of a name, also in the stored
   * positions.
   */
  readonly readsBrackets?: true | undefined;
}

export const hasBrackets = ({ fields }: KeyIndex): boolean =>
  fields.some((field) => field.includes('['));

/** Copies only the properties that determine an index's positions. */
export const keyIndexOf = ({ prefix, fields, readsBrackets }: KeyIndex) => ({
  prefix,
  fields: [...fields],
  ...(readsBrackets && { readsBrackets }),
});

/** The definition for a newly declared index, in which brackets are path syntax. */
export const newIndexOf = (index: KeyIndex): KeyIndex =>
  keyIndexOf({ ...index, readsBrackets: hasBrackets(index) || undefined });

export interface NamedIndex extends KeyIndex {
  readonly name: string;
}

/** The field that stands for the whole value. */
export const VALUE_FIELD = '$value';
/** The only field that a query by key prefix can filter on. */
export const KEY_FIELD = '$key';

const INDEX_FIELDS_MAX = 4;
const FIELD_LENGTH_MAX = 200;
const MAIN_INDEXES_MAX = 32;
const SPACE_INDEXES_MAX = 4;

export const indexesMaxOf = (space: SpaceId): number =>
  space === MAIN_SPACE ? MAIN_INDEXES_MAX : SPACE_INDEXES_MAX;

export const isSameIndex = (a: KeyIndex, b: KeyIndex): boolean =>
  a.prefix === b.prefix && JSON.stringify(a.fields) === JSON.stringify(b.fields);

export const isPrefix = (text: unknown): text is string =>
  typeof text === 'string' && text.length <= KEY_LENGTH_MAX && text.isWellFormed();

function findFieldError(field: unknown): string | undefined {
  if (field === KEY_FIELD) return `${KEY_FIELD} cannot be a field: ties are always ordered by key`;
  const isPath =
    typeof field === 'string' &&
    field.length <= FIELD_LENGTH_MAX &&
    field.isWellFormed() &&
    !field.startsWith(`${VALUE_FIELD}.`) &&
    !field.split('.').includes('');
  return isPath ? undefined : `a field is a dotted path, such as "address.city", or ${VALUE_FIELD}`;
}

/**
 * Explains why these fields are invalid for an index, as the end of a sentence; `undefined` if they are
 * valid.
 */
export function findFieldsError(fields: unknown): string | undefined {
  if (!Array.isArray(fields) || fields.length === 0 || fields.length > INDEX_FIELDS_MAX)
    return `an index has one to ${INDEX_FIELDS_MAX} fields`;
  if (new Set(fields).size < fields.length) return 'a field may appear only once';
  return fields.map(findFieldError).find((error) => error !== undefined);
}
