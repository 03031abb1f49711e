/** `/api/v1/tokens`: named tokens, which only the owner may manage. */
import {
  type TokenBody,
  type TokenCreated,
  tokenCreated,
  type TokenDetail,
  tokenList,
} from '@stormglass/contract';
import {
  type ApiResult,
  type Client,
  ignoredBody,
  type RequestOptions,
  segmentOf,
} from '../http/client.ts';
import { mapResult } from '../http/results.ts';

/** No later answer has the secret. */
export const createToken = (
  client: Client,
  body: TokenBody,
  options?: RequestOptions,
): Promise<ApiResult<TokenCreated>> =>
  client.request('POST', '/api/v1/tokens', { ...options, schema: tokenCreated, body });

/** By name. */
export const listTokens = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<readonly TokenDetail[]>> =>
  client
    .request('GET', '/api/v1/tokens', { ...options, schema: tokenList })
    .then((result) => mapResult(result, (list) => list.tokens));

/** When this resolves, no machine accepts the token or its cookies any more. */
export const deleteToken = (
  client: Client,
  name: string,
  options?: RequestOptions,
): Promise<ApiResult<undefined>> =>
  client.request('DELETE', `/api/v1/tokens/${segmentOf(name)}`, {
    ...options,
    schema: ignoredBody,
  });
