/** `/api/v1/dags`: DAGs and their versions. */
import {
  type BundleImported,
  bundleImported,
  type DagBody,
  type DagDetail,
  dagDetail,
  dagList,
  type DagTraffic,
  type PublishDetail,
  publishDetail,
  type PublishList,
  publishList,
  type SavedDag,
  savedDag,
  type TrafficSelection,
  dagTraffic,
} from '@stormglass/contract';
import type { ApiResult, Client, RequestOptions } from '../http/client.ts';
import { type PageQuery, queryText } from '../http/query.ts';
import type { OfDeleted } from './deleted.ts';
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

/** The changes of a DAG, of its functions and of its triggers. One page, newest first. */
export const listPublishes = (
  client: Client,
  name: string,
  query: PageQuery & OfDeleted = {},
  options?: RequestOptions,
): Promise<ApiResult<PublishList>> =>
  client.request('GET', `${pathOf('dags', name)}/publishes${queryText({ ...query })}`, {
    ...options,
    schema: publishList,
  });

export const getPublish = (
  client: Client,
  name: string,
  id: string,
  query: OfDeleted = {},
  options?: RequestOptions,
): Promise<ApiResult<PublishDetail>> =>
  client.request(
    'GET',
    `${pathOf('dags', name)}/publishes/${encodeURIComponent(id)}${queryText({ ...query })}`,
    { ...options, schema: publishDetail },
  );

/**
 * Brings back the DAG, its functions and its triggers as that publish has left them, all or nothing.
 * @param settings `newest` is the id that the newest publish must still have
 */
export const restorePublish = (
  client: Client,
  name: string,
  id: string,
  { dryRun, ...body }: { readonly newest?: string; readonly dryRun?: boolean } = {},
  options?: RequestOptions,
): Promise<ApiResult<BundleImported>> =>
  client.request(
    'POST',
    `${pathOf('dags', name)}/publishes/${encodeURIComponent(id)}/restore${dryRun === true ? '?dryRun=true' : ''}`,
    { ...options, schema: bundleImported, body },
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
