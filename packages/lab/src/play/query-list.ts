/**
 * A function's query or count as a read of its range, for the rules.
 */
import { positionsOfRange } from '@stormglass/contract';
import type { LabList } from '@stormglass/contract/lab';
import {
  type EncodedValue,
  KEY_PAGE_SIZE_DEFAULT,
  type NamedIndex,
  newIndexOf,
  parseQueryText,
  positionOfValue,
  rangeOfQuery,
  rangeUpTo,
} from '@stormglass/core';
import type { CloudRequest } from '@stormglass/runtime';

interface Page {
  readonly rows: readonly { readonly key: string; readonly value: unknown }[];
  readonly cursor?: string;
}

/** `undefined` only for a request that cannot have been answered. */
export function listOfQuery(
  { type, options }: Extract<CloudRequest, { type: 'query' | 'count' }>,
  answer: EncodedValue,
  indexes: readonly NamedIndex[],
): Pick<LabList, 'key' | 'value' | 'limit' | 'query'> | undefined {
  const parsed = parseQueryText(type, options);
  if (!parsed.ok) return undefined;
  const { index: name, prefix = '', where, order, cursor, limit } = parsed.value;
  const index = newIndexOf(
    indexes.find((candidate) => candidate.name === name) ?? { prefix, fields: [] },
  );
  const whole = rangeOfQuery(index, parsed.value);
  if (!whole.ok) return undefined;
  const isCount = type === 'count';
  const page: Page = isCount ? { rows: [] } : JSON.parse(answer);
  const count = isCount ? Number(answer) : page.rows.length;
  const last = page.cursor === undefined ? undefined : page.rows.at(-1);
  const end = last && positionOfValue(index, last.key, JSON.stringify(last.value));
  const range = positionsOfRange(rangeUpTo(whole.value, end));
  return {
    key: index.prefix,
    value: page.rows.map(({ key }) => key),
    limit: limit ?? (isCount ? Number.MAX_SAFE_INTEGER : KEY_PAGE_SIZE_DEFAULT),
    query: {
      index: name,
      fields: [...index.fields],
      where,
      order,
      cursor,
      isCount,
      count,
      range,
      isCapped: isCount && count === limit,
    },
  };
}
