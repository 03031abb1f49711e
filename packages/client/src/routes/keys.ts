/** `/api/v1/keys`: the key-value store. */
import {
  deleteKeyRoute,
  getKeyHistoryRoute,
  getKeyRoute,
  isPathSafeKey,
  type KeyDetail,
  type KeyHistory,
  type KeyPage,
  type KeyPrefixes,
  type KeySummary,
  type KeyWritten,
  listKeyPrefixesRoute,
  listKeysRoute,
  pathWithoutKey,
  putKeyRoute,
  type Route,
  summarizeKeysRoute,
} from '@stormglass/contract';
import {
  type Call,
  call,
  callWithQuery,
  pathOf,
  type RouteRequest,
  send,
  sendTo,
} from '../http/calls.ts';
import type {
  ApiResult,
  Client,
  IdempotentOptions,
  RequestOptions,
  WriteOptions,
} from '../http/client.ts';
import { type PageQuery, type Query, queryText } from '../http/query.ts';

const HISTORY_PAGE_LENGTH = 50;

/** Names the key in the query unless a path carries it safely. */
export function requestKey<Answer>(
  client: Client,
  route: Route<string, Answer>,
  key: string,
  request?: RouteRequest,
  query: Query = {},
): Promise<ApiResult<Answer>> {
  const search = queryText(query);
  const path = isPathSafeKey(key)
    ? pathOf(route, [key]) + search
    : `${pathWithoutKey(route.path)}?name=${encodeURIComponent(key)}${search.replace('?', '&')}`;
  return sendTo(client, route, path, request);
}

export type KeyQuery = PageQuery & {
  readonly prefix?: string | undefined;
  /** A substring of the key, in any case. */
  readonly contains?: string | undefined;
};

/** One page, in key order. */
export const listKeys: Call<[query?: KeyQuery], KeyPage> = callWithQuery(listKeysRoute);

/** The beginnings of the keys, up to their first `:` or `/`. */
export const listKeyPrefixes: Call<[], KeyPrefixes> = call(listKeyPrefixesRoute);

/** Up to 100 keys as `listKeys` has them, with small values and the number of kept versions. */
export const summarizeKeys = (
  client: Client,
  keys: readonly string[],
  options?: RequestOptions,
): Promise<ApiResult<{ readonly keys: readonly KeySummary[] }>> =>
  send(client, summarizeKeysRoute, [], { ...options, body: { keys } });

/** Fails with `key-not-found` if the key is absent. With `replica`, the value may be 100 ms old. */
export const getKey = (
  client: Client,
  key: string,
  { replica, ...options }: RequestOptions & { readonly replica?: 'any' | undefined } = {},
): Promise<ApiResult<KeyDetail>> => requestKey(client, getKeyRoute, key, options, { replica });

/** One page, newest first. Always sends a limit: the bare path may name a key that ends in `/history`. */
export const getKeyHistory = (
  client: Client,
  key: string,
  { cursor, limit = HISTORY_PAGE_LENGTH }: PageQuery = {},
  options?: RequestOptions,
): Promise<ApiResult<KeyHistory>> =>
  requestKey(client, getKeyHistoryRoute, key, options, { limit, cursor });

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
  requestKey(client, putKeyRoute, key, {
    ...options,
    body: ttlMs === undefined ? { value } : { value, ttlMs },
    deduplicated: true,
  });

export const deleteKey = (
  client: Client,
  key: string,
  options?: WriteOptions & IdempotentOptions,
): Promise<ApiResult<KeyWritten>> =>
  requestKey(client, deleteKeyRoute, key, { ...options, deduplicated: true });
