/**
 * A query as a read of its range: the rule by which the history and the Lab tell that a write is its phantom.
 */
import {
  isInRange,
  type KeyIndex,
  parseQuery,
  positionOfValue,
  type QueryRange,
  rangeOfQuery,
} from '@stormglass/core';
import * as z from 'zod';
import type { EventRecord } from './runtime-event.ts';

export const queryFacts = z.object({
  /** Absent for a query of a prefix, which has no `fields` either. */
  index: z.string().optional(),
  fields: z.array(z.string()),
  readsBrackets: z.literal(true).optional(),
  where: z.record(z.string(), z.unknown()),
  order: z.enum(['asc', 'desc']).optional(),
  cursor: z.string().optional(),
  isCount: z.boolean().optional(),
  /** The rows of the page, or the result of a count. */
  count: z.number(),
  /** The positions on which the answer rests: `from` is in them, and `before` is not. */
  range: z.object({
    prefix: z.string(),
    from: z.string().optional(),
    before: z.string().optional(),
  }),
  /** The count has stopped at its limit, so a further key would not have changed it. */
  isCapped: z.boolean().optional(),
});
type QueryFacts = z.infer<typeof queryFacts>;

export const positionsOfRange = ({ prefix, from, before }: QueryRange): QueryFacts['range'] => ({
  prefix,
  from,
  before,
});

/** Whether a key with this value, as JSON text, lies in the range of a query under this prefix. */
export const isRowOf = (
  { fields, readsBrackets, range }: QueryFacts,
  prefix: string,
  key: string,
  value: string | undefined,
): boolean => isInRange(range, positionOfValue({ prefix, fields, readsBrackets }, key, value));

type Queried = Extract<EventRecord, { kind: 'keys.queried' }>;

type Scan = Queried | Extract<EventRecord, { kind: 'keys.listed' }>;

export const prefixOfScan = (scan: Scan): string =>
  ('indexed' in scan ? scan.indexed?.prefix : undefined) ?? scan.prefix ?? '';

/** `undefined` if more rows follow the page, since the event does not say where that ends. */
export function factsOfQueried(event: Queried): QueryFacts | undefined {
  const { index, prefix, where, order, cursor, isCount, count, limit, hasMore } = event;
  const keyIndex: KeyIndex = event.indexed ?? { prefix: prefixOfScan(event), fields: [] };
  const query = parseQuery('query', { index, prefix, where, order, cursor });
  const range = query.ok ? rangeOfQuery(keyIndex, query.value) : query;
  if (!range.ok || hasMore === true) return undefined;
  const isCapped = isCount === true && count === limit;
  return {
    index,
    fields: [...keyIndex.fields],
    ...(keyIndex.readsBrackets && { readsBrackets: true }),
    where,
    order,
    cursor,
    isCount,
    count,
    isCapped,
    range: positionsOfRange(range.value),
  };
}

/** Whether the event is a list, a query or a count, which ask all storage nodes. */
export const isScan = (record: EventRecord): record is Scan =>
  record.kind === 'keys.listed' || record.kind === 'keys.queried';
