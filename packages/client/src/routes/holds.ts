/** `/api/v1/holds`. */
import { type HoldDetail, holdDetail, holdList } from '@stormglass/contract';
import {
  type ApiResult,
  type Client,
  ignoredBody,
  type RequestOptions,
  segmentOf,
} from '../http/client.ts';

/** A DAG, a function, or the whole space. A hold from a list names its own. */
export type HoldTarget = Pick<HoldDetail, 'all' | 'dag' | 'function'>;

function pathOf({ all, dag, function: name = '' }: HoldTarget): string {
  if (all === true) return '/api/v1/holds/all';
  return `/api/v1/holds/${dag === undefined ? 'functions' : 'dags'}/${segmentOf(dag ?? name)}`;
}

export const listHolds = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<{ readonly holds: readonly HoldDetail[] }>> =>
  client.request('GET', '/api/v1/holds', { ...options, schema: holdList });

/** No run of the target begins until {@link deleteHold}. Accepted runs and resumes are kept. */
export const putHold = (
  client: Client,
  target: HoldTarget,
  options?: RequestOptions,
): Promise<ApiResult<HoldDetail>> =>
  client.request('PUT', pathOf(target), { ...options, schema: holdDetail });

export const deleteHold = (
  client: Client,
  target: HoldTarget,
  options?: RequestOptions,
): Promise<ApiResult<undefined>> =>
  client.request('DELETE', pathOf(target), { ...options, schema: ignoredBody });
