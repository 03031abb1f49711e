/** `/api/v1/indexes`, `/query` and `/count`: finding keys by the fields of their values. */
import {
  type CountBody,
  type IndexBody,
  type IndexDetail,
  indexDetail,
  indexList,
  type QueryBody,
  queryCount,
  type QueryPage,
  queryPage,
} from '@stormglass/contract';
import {
  type ApiResult,
  type Client,
  ignoredBody,
  type RequestOptions,
  segmentOf,
} from '../http/client.ts';
import { mapResult } from '../http/results.ts';

const path = (name: string) => `/api/v1/indexes/${segmentOf(name)}`;

/** Declares an index, which is then built in the background. The same definition again changes nothing. */
export const putIndex = (
  client: Client,
  name: string,
  body: IndexBody,
  options?: RequestOptions,
): Promise<ApiResult<IndexDetail>> =>
  client.request('PUT', path(name), { ...options, schema: indexDetail, body });

export const getIndex = (
  client: Client,
  name: string,
  options?: RequestOptions,
): Promise<ApiResult<IndexDetail>> =>
  client.request('GET', path(name), { ...options, schema: indexDetail });

/** By name. */
export const listIndexes = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<readonly IndexDetail[]>> =>
  client
    .request('GET', '/api/v1/indexes', { ...options, schema: indexList })
    .then((result) => mapResult(result, (list) => list.indexes));

export const deleteIndex = (
  client: Client,
  name: string,
  options?: RequestOptions,
): Promise<ApiResult<undefined>> =>
  client.request('DELETE', path(name), { ...options, schema: ignoredBody });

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
  client.request('POST', '/api/v1/query', { ...options, schema: queryPage, body: checked(body) });

/** The number of rows that a query would have. Throws like {@link queryKeys}. */
export const countKeys = async (
  client: Client,
  body: CountBody,
  options?: RequestOptions,
): Promise<ApiResult<number>> =>
  mapResult(
    await client.request('POST', '/api/v1/count', {
      ...options,
      schema: queryCount,
      body: checked(body),
    }),
    ({ count }) => count,
  );
