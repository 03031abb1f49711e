/** Replaying runs, comparing two of them, and following a version. */
import {
  type Reach,
  reach,
  type ReachQuery,
  type ReplayBody,
  type Replayed,
  replayed,
  type RunComparison,
  runComparison,
} from '@stormglass/contract';
import { type ApiResult, type Client, type RequestOptions, segmentOf } from '../http/client.ts';
import { queryText } from '../http/query.ts';

/** Runs a draft on what past runs got. Nothing is written or sent. */
export const replayRuns = (
  client: Client,
  body: ReplayBody,
  options?: RequestOptions,
): Promise<ApiResult<Replayed>> =>
  client.request('POST', '/api/v1/replays', { ...options, schema: replayed, body });

export const compareInvocations = (
  client: Client,
  a: string,
  b: string,
  options?: RequestOptions,
): Promise<ApiResult<RunComparison>> =>
  client.request('GET', `/api/v1/invocations/${segmentOf(a)}/comparison${queryText({ with: b })}`, {
    ...options,
    schema: runComparison,
  });

/** Finds what a version of a key may have influenced, or where it came from. */
export function getReach(
  client: Client,
  { skip = [], ...query }: ReachQuery,
  options?: RequestOptions,
): Promise<ApiResult<Reach>> {
  const skips = skip.map((name) => `&skip=${encodeURIComponent(name)}`).join('');
  return client.request('GET', `/api/v1/reach${queryText(query)}${skips}`, {
    ...options,
    schema: reach,
  });
}
