/** `/api/v1/indexes`, `/query` and `/count`: finding keys by the fields of their values. */
import {
  type CountBody,
  countKeysRoute,
  deleteIndexRoute,
  getIndexRoute,
  type IndexBody,
  type IndexDetail,
  listIndexesRoute,
  putIndexRoute,
  type QueryBody,
  queryKeysRoute,
  type QueryPage,
} from '@stormglass/contract';
import { type Call, call, callForField, send } from '../http/calls.ts';
import type { ApiResult, Client, RequestOptions } from '../http/client.ts';
import { mapResult } from '../http/results.ts';

/** Declares an index, which is then built in the background. The same definition again changes nothing. */
export const putIndex: Call<[name: string, body: IndexBody], IndexDetail> = call(putIndexRoute);

export const getIndex: Call<[name: string], IndexDetail> = call(getIndexRoute);

/** By name. */
export const listIndexes: Call<[], readonly IndexDetail[]> = callForField(
  listIndexesRoute,
  'indexes',
);

export const deleteIndex: Call<[name: string], undefined> = call(deleteIndexRoute);

/** JSON would drop `undefined`, so that the query finds more, and write `NaN` as `null`. */
function checked<Body extends CountBody>(body: Body): Body {
  JSON.stringify(body.where ?? {}, (field, value: unknown) => {
    if (value !== undefined && (typeof value !== 'number' || Number.isFinite(value))) return value;
    throw new TypeError(`In where, ${field} is ${String(value)}. Leave it out, or use null.`);
  });
  return body;
}

/** One page of rows. Throws a `TypeError` for `undefined` or `NaN` in `where`. */
export const queryKeys = async (
  client: Client,
  body: QueryBody,
  options?: RequestOptions,
): Promise<ApiResult<QueryPage>> =>
  send(client, queryKeysRoute, [], { ...options, body: checked(body) });

/** The number of rows that a query would have. Throws like {@link queryKeys}. */
export const countKeys = async (
  client: Client,
  body: CountBody,
  options?: RequestOptions,
): Promise<ApiResult<number>> =>
  mapResult(
    await send(client, countKeysRoute, [], { ...options, body: checked(body) }),
    ({ count }) => count,
  );
