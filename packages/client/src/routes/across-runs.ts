/** Replaying runs, comparing two of them, and following a version. */
import {
  compareInvocationsRoute,
  getReachRoute,
  type Reach,
  type ReachQuery,
  type ReplayBody,
  type Replayed,
  replayRunsRoute,
  type RunComparison,
} from '@stormglass/contract';
import { type Call, call, send, sendTo } from '../http/calls.ts';
import type { ApiResult, Client, RequestOptions } from '../http/client.ts';
import { queryText } from '../http/query.ts';

/** Runs a draft on what past runs got. Nothing is written or sent. */
export const replayRuns: Call<[body: ReplayBody], Replayed> = call(replayRunsRoute);

export const compareInvocations = (
  client: Client,
  a: string,
  b: string,
  options?: RequestOptions,
): Promise<ApiResult<RunComparison>> =>
  send(client, compareInvocationsRoute, [a], options, { with: b });

/** Finds what a version of a key may have influenced, or where it came from. */
export function getReach(
  client: Client,
  { skip = [], ...query }: ReachQuery,
  options?: RequestOptions,
): Promise<ApiResult<Reach>> {
  const skips = skip.map((name) => `&skip=${encodeURIComponent(name)}`).join('');
  return sendTo(client, getReachRoute, getReachRoute.path + queryText(query) + skips, options);
}
