/** `/api/v1/keys`: the key-value store. */
import {
  isPathSafeKey,
  type KeyDetail,
  keyDetail,
  type KeyHistory,
  keyHistory,
  keyList,
  type KeyPage,
  keyPrefixes,
  type KeyPrefixes,
  keySummaries,
  type KeySummary,
  type KeyWritten,
  keyWritten,
} from '@stormglass/contract';
import type {
  ApiRequest,
  ApiResult,
  Client,
  IdempotentOptions,
  Method,
  RequestOptions,
  WriteOptions,
} from '../http/client.ts';
import { type PageQuery, queryText } from '../http/query.ts';

const HISTORY_PAGE_LENGTH = 50;

/** Names the key in the query unless a path carries it safely. */
function requestKey<T>(
  client: Client,
  method: Method,
  key: string,
  { suffix = '', query = '', ...request }: ApiRequest<T> & { suffix?: string; query?: string },
): Promise<ApiResult<T>> {
  const name = encodeURIComponent(key);
  const path = isPathSafeKey(key)
    ? `/api/v1/keys/${name}${suffix}${query}`
    : `/api/v1/key${suffix}?name=${name}${query.replace('?', '&')}`;
  return client.request(method, path, request);
}

export type KeyQuery = PageQuery & {
  readonly prefix?: string | undefined;
  /** A substring of the key, in any case. */
  readonly contains?: string | undefined;
};

/** One page, in key order. */
export const listKeys = (
  client: Client,
  query: KeyQuery = {},
  options?: RequestOptions,
): Promise<ApiResult<KeyPage>> =>
  client.request('GET', `/api/v1/keys${queryText(query)}`, { ...options, schema: keyList });

/** The beginnings of the keys, up to their first `:` or `/`. */
export const listKeyPrefixes = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<KeyPrefixes>> =>
  client.request('GET', '/api/v1/key-prefixes', { ...options, schema: keyPrefixes });

/** Up to 100 keys as `listKeys` has them, with small values and the number of kept versions. */
export const summarizeKeys = (
  client: Client,
  keys: readonly string[],
  options?: RequestOptions,
): Promise<ApiResult<{ readonly keys: readonly KeySummary[] }>> =>
  client.request('POST', '/api/v1/key-summaries', {
    ...options,
    schema: keySummaries,
    body: { keys },
  });

/** Fails with `key-not-found` if the key is absent. With `replica`, the value may be 100 ms old. */
export const getKey = (
  client: Client,
  key: string,
  { replica, ...options }: RequestOptions & { readonly replica?: 'any' | undefined } = {},
): Promise<ApiResult<KeyDetail>> =>
  requestKey(client, 'GET', key, { ...options, query: queryText({ replica }), schema: keyDetail });

/** One page, newest first. Always sends a limit: the bare path may name a key that ends in `/history`. */
export const getKeyHistory = (
  client: Client,
  key: string,
  { cursor, limit = HISTORY_PAGE_LENGTH }: PageQuery = {},
  options?: RequestOptions,
): Promise<ApiResult<KeyHistory>> =>
  requestKey(client, 'GET', key, {
    ...options,
    suffix: '/history',
    query: queryText({ limit, cursor }),
    schema: keyHistory,
  });

/** Resolves when the value is durable. With `ttlMs` this version is deleted after so many milliseconds. */
export const putKey = (
  client: Client,
  key: string,
  value: unknown,
  {
    ttlMs,
    ...options
  }: WriteOptions & IdempotentOptions & { readonly ttlMs?: number | undefined } = {},
): Promise<ApiResult<KeyWritten>> =>
  requestKey(client, 'PUT', key, {
    ...options,
    schema: keyWritten,
    body: ttlMs === undefined ? { value } : { value, ttlMs },
    deduplicated: true,
  });

export const deleteKey = (
  client: Client,
  key: string,
  options?: WriteOptions & IdempotentOptions,
): Promise<ApiResult<KeyWritten>> =>
  requestKey(client, 'DELETE', key, { ...options, schema: keyWritten, deduplicated: true });
