/** `/api/v1/class/rounds`: everybody buys a tea. */
import {
  type RoundBody,
  roundList,
  type RoundState,
  roundState,
  type ShopRepairs,
  shopRepairs,
} from '@stormglass/contract';
import type { ApiResult, Client, RequestOptions } from '../http/client.ts';

const PATH = '/api/v1/class/rounds';

/** Closes the round before, and fills the stock again. */
export const openRound = (
  client: Client,
  body: RoundBody = {},
  options?: RequestOptions,
): Promise<ApiResult<RoundState>> =>
  client.request('POST', PATH, { ...options, schema: roundState, body });

/** Oldest first. */
export const listRounds = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<readonly RoundState[]>> =>
  client.request('GET', PATH, { ...options, schema: roundList });

export const getRound = (
  client: Client,
  round: number,
  options?: RequestOptions,
): Promise<ApiResult<RoundState>> =>
  client.request('GET', `${PATH}/${round}`, { ...options, schema: roundState });

/** Resolves when the runs of all its taps have ended. */
export const closeRound = (
  client: Client,
  round: number,
  options?: RequestOptions,
): Promise<ApiResult<RoundState>> =>
  client.request('PATCH', `${PATH}/${round}`, {
    ...options,
    schema: roundState,
    body: { status: 'closed' },
  });

/** Resolves before the run starts. A second tap changes nothing. Fails with `round-closed`. */
export const tapRound = (
  client: Client,
  round: number,
  options?: RequestOptions,
): Promise<ApiResult<RoundState>> =>
  client.request('PUT', `${PATH}/${round}/mine`, { ...options, schema: roundState, body: {} });

/** Each repair's `draft` fits {@link openRound}. */
export const getShopRepairs = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<ShopRepairs>> =>
  client.request('GET', '/api/v1/class/repairs', { ...options, schema: shopRepairs });
