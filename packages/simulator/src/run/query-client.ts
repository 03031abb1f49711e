/**
 * The requests that clients make about indexes.
 */
import { assert, parseQueryText, type Result } from '@stormglass/core';
import type { Gateway } from '@stormglass/runtime';
import type { QueriedEntry } from '../history/service-entries.ts';
import { type QueryStep, ROWS } from '../schedule/query-steps.ts';

/** The part of a gateway that these clients need. */
export interface QueryAccess extends Pick<Gateway, 'query'> {
  readonly indexes: Pick<Gateway['indexes'], 'create' | 'delete' | 'list'>;
}

/** A failure in it is the platform's. */
interface Answer {
  readonly page?: Pick<QueriedEntry, 'rows' | 'count' | 'hasMore'>;
  readonly failure?: unknown;
}

/** The index may be absent or being built at any time. */
const isOfIndex = (type: string): boolean => type.startsWith('index-');

const failureOf = (result: Result<unknown>): Answer =>
  result.ok || isOfIndex(result.failure.type) ? {} : { failure: result.failure };

export async function sendQueryStep(role: QueryAccess, step: QueryStep): Promise<Answer> {
  if (step.do !== 'query') {
    const { name } = step;
    return failureOf(
      await (step.do === 'put-index'
        ? role.indexes.create([{ name, prefix: ROWS, fields: ['$value'] }])
        : role.indexes.delete(name)),
    );
  }
  const query = parseQueryText(step.query, step.options);
  assert(query.ok, 'A drawn query has no mistake');
  const answer = await role.query(step.query, query.value);
  if (!answer.ok) return failureOf(answer);
  const { rows, count, cursor } = answer.value;
  const pairs = rows.map(({ key, value = 'null' }) => [key, value] as const);
  return { page: { rows: pairs, count, hasMore: cursor !== undefined } };
}
