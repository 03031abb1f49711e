/** `/api/v1/usage`. */
import { keyUsage, type KeyUsage } from '@stormglass/contract';
import type { ApiResult, Client, RequestOptions } from '../http/client.ts';
import { queryText } from '../http/query.ts';

/** The keys and bytes below a prefix. An answer with a `cursor` has counted only a part of them. */
export const getUsage = (
  client: Client,
  query: { readonly prefix?: string | undefined; readonly cursor?: string | undefined } = {},
  options?: RequestOptions,
): Promise<ApiResult<KeyUsage>> =>
  client.request('GET', `/api/v1/usage${queryText(query)}`, { ...options, schema: keyUsage });
