/** `/api/v1/holds`. */
import {
  holdAllRoute,
  holdDagRoute,
  type HoldDetail,
  holdFunctionRoute,
  listHoldsRoute,
  type Route,
  unholdAllRoute,
  unholdDagRoute,
  unholdFunctionRoute,
} from '@stormglass/contract';
import { type Call, call, pathOf, sendTo } from '../http/calls.ts';
import type { ApiResult, Client, RequestOptions } from '../http/client.ts';

/** A DAG, a function, or the whole space. A hold from a list names its own. */
export type HoldTarget = Pick<HoldDetail, 'all' | 'dag' | 'function'>;

function sendForHold<Answer>(
  client: Client,
  [ofAll, ofDag, ofFunction]: readonly [
    Route<string, Answer>,
    Route<string, Answer>,
    Route<string, Answer>,
  ],
  { all, dag, function: name = '' }: HoldTarget,
  options?: RequestOptions,
): Promise<ApiResult<Answer>> {
  const route = all === true ? ofAll : dag === undefined ? ofFunction : ofDag;
  return sendTo(client, route, pathOf(route, [dag ?? name]), options);
}

export const listHolds: Call<[], { readonly holds: readonly HoldDetail[] }> = call(listHoldsRoute);

/** No run of the target begins until {@link deleteHold}. Accepted runs and resumes are kept. */
export const putHold = (
  client: Client,
  target: HoldTarget,
  options?: RequestOptions,
): Promise<ApiResult<HoldDetail>> =>
  sendForHold(client, [holdAllRoute, holdDagRoute, holdFunctionRoute], target, options);

export const deleteHold = (
  client: Client,
  target: HoldTarget,
  options?: RequestOptions,
): Promise<ApiResult<undefined>> =>
  sendForHold(client, [unholdAllRoute, unholdDagRoute, unholdFunctionRoute], target, options);
