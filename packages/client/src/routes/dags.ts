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
  getRoute,
  listRoute,
  pathOf,
  putRoute,
  renameRoute,
  versionRoute,
  versionsRoute,
} from './definition-routes.ts';

export const listDags = /* @__PURE__ */ listRoute<'dags', DagDetail>('dags', dagList);

export const getDag = /* @__PURE__ */ getRoute<DagDetail>('dags', dagDetail);

/** Creates or replaces a DAG. Its functions must exist. */
export const putDag = /* @__PURE__ */ putRoute<DagBody, SavedDag>('dags', savedDag);

export const deleteDag = /* @__PURE__ */ deleteRoute('dags');

/** Versions and past invocations move to the new name. Fails with `name-taken`. */
export const renameDag = /* @__PURE__ */ renameRoute<DagDetail>('dags', dagDetail);

/** One page, newest first. */
export const listDagVersions = /* @__PURE__ */ versionsRoute('dags');

export const getDagVersion = /* @__PURE__ */ versionRoute<DagDetail>('dags', dagDetail);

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
