/** `/api/v1/dags`: DAGs and their versions. */
import {
  type DagBody,
  type DagDetail,
  dagDetail,
  dagList,
  type DagTraffic,
  type SavedDag,
  savedDag,
  type TrafficSelection,
  dagTraffic,
  type VersionList,
  versionList,
} from '@stormglass/contract';
import {
  type ApiResult,
  type Client,
  ignoredBody,
  type RequestOptions,
  segmentOf,
  type WriteOptions,
} from '../http/client.ts';
import { type PageQuery, queryText } from '../http/query.ts';
import { mapResult } from '../http/results.ts';
import type { OfDeleted } from './deleted.ts';

const path = (name: string) => `/api/v1/dags/${segmentOf(name)}`;

export const listDags = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<readonly DagDetail[]>> =>
  client
    .request('GET', '/api/v1/dags', { ...options, schema: dagList })
    .then((result) => mapResult(result, (list) => list.dags));

export const getDag = (
  client: Client,
  name: string,
  options?: RequestOptions,
): Promise<ApiResult<DagDetail>> =>
  client.request('GET', path(name), { ...options, schema: dagDetail });

/** Creates or replaces a DAG. Its functions must exist. */
export const putDag = (
  client: Client,
  name: string,
  body: DagBody,
  options?: WriteOptions,
): Promise<ApiResult<SavedDag>> =>
  client.request('PUT', path(name), { ...options, schema: savedDag, body });

export const deleteDag = (
  client: Client,
  name: string,
  options?: WriteOptions,
): Promise<ApiResult<undefined>> =>
  client.request('DELETE', path(name), { ...options, schema: ignoredBody });

/** Versions and past invocations move to the new name. Fails with `name-taken`. */
export const renameDag = (
  client: Client,
  name: string,
  newName: string,
  options?: WriteOptions,
): Promise<ApiResult<DagDetail>> =>
  client.request('PATCH', path(name), { ...options, schema: dagDetail, body: { name: newName } });

/** One page, newest first. */
export const listDagVersions = (
  client: Client,
  name: string,
  page: PageQuery & OfDeleted = {},
  options?: RequestOptions,
): Promise<ApiResult<VersionList>> =>
  client.request('GET', `${path(name)}/versions${queryText(page)}`, {
    ...options,
    schema: versionList,
  });

export const getDagVersion = (
  client: Client,
  name: string,
  version: number,
  { deleted, ...options }: RequestOptions & OfDeleted = {},
): Promise<ApiResult<DagDetail>> =>
  client.request('GET', `${path(name)}/versions/${version}${queryText({ deleted })}`, {
    ...options,
    schema: dagDetail,
  });

/** The figures of the DAG's runs in the last `seconds`, by default 60. */
export const getDagTraffic = (
  client: Client,
  name: string,
  query: TrafficSelection & { readonly seconds?: number } = {},
  options?: RequestOptions,
): Promise<ApiResult<DagTraffic>> =>
  client.request('GET', `${path(name)}/traffic${queryText(query)}`, {
    ...options,
    schema: dagTraffic,
  });
