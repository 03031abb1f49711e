/** Which keys the table shows: from the address to a query, and back. Pure. */
import type { Query as AddressChange } from '@stormglass/client';
import type { IndexDetail, QueryBody } from '@stormglass/contract';
import {
  type Bounds,
  type FieldValue,
  isBounds,
  parseJsonText,
  parseQuery,
} from '@stormglass/core';
import type { AddressQuery } from '../../../base/address/use-address-query.ts';

export type Condition = FieldValue | Bounds;

export interface TableView {
  /** With an index, that of the index, once it is known. */
  readonly prefix: string;
  /** A search of the names. It goes without an index, and only upwards. */
  readonly contains: string | undefined;
  readonly indexName: string | undefined;
  readonly index: IndexDetail | undefined;
  readonly where: Readonly<Record<string, Condition>>;
  readonly isDescending: boolean;
  /** Why the address's `where` was left out. */
  readonly whereError: string | undefined;
}

export function viewOf(address: AddressQuery, indexes: readonly IndexDetail[]): TableView {
  const { prefix = '', contains, where = '{}', order } = address;
  const indexName = contains === undefined ? address['index'] : undefined;
  const index = indexes.find(({ name }) => name === indexName);
  const given = parseJsonText(indexName === undefined ? '{}' : where);
  const query = parseQuery('query', { prefix: '', where: given.ok ? given.value : where });
  return {
    prefix: index?.prefix ?? prefix,
    contains,
    indexName,
    index,
    where: query.ok ? query.value.where : {},
    isDescending: order === 'desc' && contains === undefined,
    whereError: query.ok ? undefined : query.failure.detail,
  };
}

export const isFiltered = ({ where }: TableView): boolean => Object.keys(where).length > 0;

/** The keys of the view, without their order. */
export const selectionOf = (view: TableView): QueryBody =>
  view.indexName === undefined
    ? { prefix: view.prefix }
    : { index: view.indexName, ...(isFiltered(view) && { where: view.where }) };

export const queryOf = (view: TableView): QueryBody => ({
  ...selectionOf(view),
  ...(view.isDescending && { order: 'desc' }),
});

export const conditionOf = ({ where }: TableView, field: string): Condition | undefined =>
  Object.hasOwn(where, field) ? where[field] : undefined;

/** The field that orders the rows: the first that need not equal a value. Without one, the key does. */
export const sortedFieldOf = (view: TableView): string | undefined =>
  view.index?.fields.find((field) => {
    const condition = conditionOf(view, field);
    return condition === undefined || isBounds(condition);
  });

/** The earlier field that needs a value before this one can have a condition. */
export function blockerOf(view: TableView, field: string): string | undefined {
  const { fields = [] } = view.index ?? {};
  const sorted = sortedFieldOf(view);
  return sorted !== undefined && fields.indexOf(sorted) < fields.indexOf(field)
    ? sorted
    : undefined;
}

export const showPrefix = (prefix: string): AddressChange => ({
  prefix: prefix || undefined,
  contains: undefined,
  index: undefined,
  where: undefined,
  order: undefined,
});

export const showIndex = ({ name, prefix }: IndexDetail): AddressChange => ({
  ...showPrefix(prefix),
  index: name,
});

/** Sets or clears a field's condition. Those of later fields stay only behind an equality. */
export function withCondition(
  view: TableView,
  field: string,
  condition: Condition | undefined,
): AddressChange {
  const conditions: [string, Condition][] = [];
  for (const indexField of view.index?.fields ?? []) {
    const own = indexField === field ? condition : conditionOf(view, indexField);
    if (own === undefined) break;
    conditions.push([indexField, own]);
    if (isBounds(own)) break;
  }
  return {
    where: conditions.length === 0 ? undefined : JSON.stringify(Object.fromEntries(conditions)),
  };
}

/**
 * The change of the address for a press on a column's heading; `undefined` if no index sorts by it.
 * @param field `undefined` for the key
 */
export function sortBy(
  view: TableView,
  indexes: readonly IndexDetail[],
  field: string | undefined,
): AddressChange | undefined {
  if (field === sortedFieldOf(view) && view.contains === undefined)
    return { order: view.isDescending ? undefined : 'desc' };
  if (field === undefined) return showPrefix(view.prefix);
  const fitting = indexes.filter(
    ({ prefix, fields }) => prefix === view.prefix && fields[0] === field,
  );
  const index = fitting.find(({ name }) => name === view.indexName) ?? fitting[0];
  return index && showIndex(index);
}

function scalarIn(text: string): { readonly value: FieldValue } | undefined {
  const parsed = parseJsonText(text);
  if (!parsed.ok) return undefined;
  const { value } = parsed;
  const isScalar =
    value === null ||
    typeof value === 'string' ||
    typeof value === 'number' ||
    typeof value === 'boolean';
  return isScalar ? { value } : undefined;
}

/** The value of a typed text: JSON if it is that, else the text. Among texts, digits are a text too. */
export function valueOfTyped(text: string, samples: readonly unknown[]): FieldValue {
  const { value } = scalarIn(text) ?? { value: text };
  const known = samples.filter((sample) => sample !== null);
  const isAmongTexts = known.length > 0 && known.every((one) => typeof one === 'string');
  return isAmongTexts && value !== null && typeof value !== 'string' ? text : value;
}

/** A value as one would type it. A text has quotes only where it would be taken for something else. */
export const typedText = (value: FieldValue): string =>
  typeof value === 'string' &&
  value.trim() === value &&
  value !== '' &&
  scalarIn(value) === undefined
    ? value
    : JSON.stringify(value);

const BOUND_WORDS = [
  ['gte', 'from'],
  ['gt', 'above'],
  ['lte', 'up to'],
  ['lt', 'below'],
] as const;

/** `open`, `from 10 below 20` */
export const conditionText = (condition: Condition): string =>
  isBounds(condition)
    ? BOUND_WORDS.flatMap(([name, word]) => {
        const bound = condition[name];
        return bound === undefined ? [] : `${word} ${typedText(bound)}`;
      }).join(' ')
    : typedText(condition);

/** A name at the start of a line of indented JSON that needs no quotes in JavaScript. */
const PLAIN_NAME = /^( +)"([$a-z][$\w]*)":/gimu;

export function codeOf(view: TableView): string {
  const options = JSON.stringify(queryOf(view), undefined, 2).replaceAll(PLAIN_NAME, '$1$2:');
  return `const { rows } = await cloud.query(${options});`;
}
