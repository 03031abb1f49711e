/** `/api/v1/tokens`: named tokens, which only the owner may manage. */
import {
  createTokenRoute,
  deleteTokenRoute,
  listTokensRoute,
  type TokenBody,
  type TokenCreated,
  type TokenDetail,
} from '@stormglass/contract';
import { type Call, call, callForField } from '../http/calls.ts';

/** No later answer has the secret. */
export const createToken: Call<[body: TokenBody], TokenCreated> = call(createTokenRoute);

/** By name. */
export const listTokens: Call<[], readonly TokenDetail[]> = callForField(listTokensRoute, 'tokens');

/** When this resolves, no machine accepts the token or its cookies any more. */
export const deleteToken: Call<[name: string], undefined> = call(deleteTokenRoute);
