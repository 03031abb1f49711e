/** `/api/v1/class/rounds`: everybody buys a tea. */
import {
  changeRoundRoute,
  getRoundRoute,
  getShopRepairsRoute,
  listRoundsRoute,
  openRoundRoute,
  type RoundBody,
  type RoundState,
  type ShopRepairs,
  tapRoundRoute,
} from '@stormglass/contract';
import { type Call, call, send } from '../http/calls.ts';
import type { ApiResult, Client, RequestOptions } from '../http/client.ts';

/** Closes the round before, and fills the stock again. */
export const openRound: Call<[body?: RoundBody], RoundState> = call(openRoundRoute);

/** Oldest first. */
export const listRounds: Call<[], readonly RoundState[]> = call(listRoundsRoute);

export const getRound: Call<[round: number], RoundState> = call(getRoundRoute);

/** Resolves when the runs of all its taps have ended. */
export const closeRound = (
  client: Client,
  round: number,
  options?: RequestOptions,
): Promise<ApiResult<RoundState>> =>
  send(client, changeRoundRoute, [round], { ...options, body: { status: 'closed' } });

/** Resolves before the run starts. A second tap changes nothing. Fails with `round-closed`. */
export const tapRound = (
  client: Client,
  round: number,
  options?: RequestOptions,
): Promise<ApiResult<RoundState>> => send(client, tapRoundRoute, [round], { ...options, body: {} });

/** Each repair's `draft` fits {@link openRound}. */
export const getShopRepairs: Call<[], ShopRepairs> = call(getShopRepairsRoute);
