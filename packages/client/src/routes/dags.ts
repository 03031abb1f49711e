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
} from '@stormglass/contract';
import type { ApiResult, Client, RequestOptions } from '../http/client.ts';
import { queryText } from '../http/query.ts';
import {
  deleteRoute,
  type GetRoute,
  getRoute,
  type ListRoute,
  listRoute,
  pathOf,
  type PutRoute,
  putRoute,
  type RenameRoute,
  renameRoute,
  type VersionRoute,
  versionRoute,
  type VersionsRoute,
  versionsRoute,
} from './definition-routes.ts';

export const listDags: ListRoute<DagDetail> = /* @__PURE__ */ listRoute('dags', dagList);

export const getDag: GetRoute<DagDetail> = /* @__PURE__ */ getRoute('dags', dagDetail);

/** Creates or replaces a DAG. Its functions must exist. */
export const putDag: PutRoute<DagBody, SavedDag> = /* @__PURE__ */ putRoute('dags', savedDag);

export const deleteDag = /* @__PURE__ */ deleteRoute('dags');

/** Versions and past invocations move to the new name. Fails with `name-taken`. */
export const renameDag: RenameRoute<DagDetail> = /* @__PURE__ */ renameRoute('dags', dagDetail);

/** One page, newest first. */
export const listDagVersions: VersionsRoute = /* @__PURE__ */ versionsRoute('dags');

export const getDagVersion: VersionRoute<DagDetail> = /* @__PURE__ */ versionRoute(
  'dags',
  dagDetail,
);

/** The figures of the DAG's runs in the last `seconds`, by default 60. */
export const getDagTraffic = (
  client: Client,
  name: string,
  query: TrafficSelection & { readonly seconds?: number } = {},
  options?: RequestOptions,
): Promise<ApiResult<DagTraffic>> =>
  client.request('GET', `${pathOf('dags', name)}/traffic${queryText(query)}`, {
    ...options,
    schema: dagTraffic,
  });
