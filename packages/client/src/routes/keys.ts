/** `/api/v1/keys`: the key-value store. */
import {
  type KeyDetail,
  keyDetail,
  type KeyHistory,
  keyHistory,
  keyList,
  type KeyPage,
  type KeyWritten,
  keyWritten,
} from '@stormglass/contract';
import type {
  ApiResult,
  Client,
  IdempotentOptions,
  RequestOptions,
  WriteOptions,
} from '../http/client.ts';
import { type PageQuery, queryText } from '../http/query.ts';

const HISTORY_PAGE_LENGTH = 50;

const path = (key: string) => `/api/v1/keys/${encodeURIComponent(key)}`;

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

/** Fails with `key-not-found` if the key is absent. */
export const getKey = (
  client: Client,
  key: string,
  options?: RequestOptions,
): Promise<ApiResult<KeyDetail>> =>
  client.request('GET', path(key), { ...options, schema: keyDetail });

/** One page, newest first. Always sends a limit: the bare path may name a key that ends in `/history`. */
export const getKeyHistory = (
  client: Client,
  key: string,
  { cursor, limit = HISTORY_PAGE_LENGTH }: PageQuery = {},
  options?: RequestOptions,
): Promise<ApiResult<KeyHistory>> =>
  client.request('GET', `${path(key)}/history${queryText({ limit, cursor })}`, {
    ...options,
    schema: keyHistory,
  });

/** Resolves when the value is durable. */
export const putKey = (
  client: Client,
  key: string,
  value: unknown,
  options?: WriteOptions & IdempotentOptions,
): Promise<ApiResult<KeyWritten>> =>
  client.request('PUT', path(key), {
    ...options,
    schema: keyWritten,
    body: { value },
    deduplicated: true,
  });

export const deleteKey = (
  client: Client,
  key: string,
  options?: WriteOptions & IdempotentOptions,
): Promise<ApiResult<KeyWritten>> =>
  client.request('DELETE', path(key), { ...options, schema: keyWritten, deduplicated: true });
