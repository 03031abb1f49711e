/** `/api/v1/dags`: DAGs and their versions. */
import {
  type BundleImported,
  type DagBody,
  type DagDetail,
  type DagTraffic,
  deleteDagRoute,
  getDagRoute,
  getDagTrafficRoute,
  getDagVersionRoute,
  getPublishRoute,
  listDagsRoute,
  listDagVersionsRoute,
  listPublishesRoute,
  type PublishDetail,
  type PublishList,
  putDagRoute,
  renameDagRoute,
  restorePublishRoute,
  type SavedDag,
  type TrafficSelection,
  type VersionList,
} from '@stormglass/contract';
import { type Call, call, callForField, callWithQuery, send } from '../http/calls.ts';
import type { ApiResult, Client, RequestOptions, WriteOptions } from '../http/client.ts';
import type { PageQuery } from '../http/query.ts';
import type { OfDeleted } from './deleted.ts';

export const listDags: Call<[], readonly DagDetail[]> = callForField(listDagsRoute, 'dags');

export const getDag: Call<[name: string], DagDetail> = call(getDagRoute);

/** Creates or replaces a DAG. Its functions must exist. */
export const putDag: Call<[name: string, body: DagBody], SavedDag, WriteOptions> =
  call(putDagRoute);

export const deleteDag: Call<[name: string], undefined, WriteOptions> = call(deleteDagRoute);

/** Versions and past invocations move to the new name. Fails with `name-taken`. */
export const renameDag = (
  client: Client,
  name: string,
  newName: string,
  options?: WriteOptions,
): Promise<ApiResult<DagDetail>> =>
  send(client, renameDagRoute, [name], { ...options, body: { name: newName } });

/** One page, newest first. */
export const listDagVersions: Call<[name: string, page?: PageQuery & OfDeleted], VersionList> =
  callWithQuery(listDagVersionsRoute);

export const getDagVersion = (
  client: Client,
  name: string,
  version: number,
  { deleted, ...options }: RequestOptions & OfDeleted = {},
): Promise<ApiResult<DagDetail>> =>
  send(client, getDagVersionRoute, [name, version], options, { deleted });

/** The changes of a DAG, of its functions and of its triggers. One page, newest first. */
export const listPublishes: Call<[name: string, query?: PageQuery & OfDeleted], PublishList> =
  callWithQuery(listPublishesRoute);

export const getPublish: Call<[name: string, id: string, query?: OfDeleted], PublishDetail> =
  callWithQuery(getPublishRoute);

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
  send(
    client,
    restorePublishRoute,
    [name, id],
    { ...options, body },
    { dryRun: dryRun === true || undefined },
  );

/** The figures of the DAG's runs in the last `seconds`, by default 60. */
export const getDagTraffic: Call<
  [name: string, query?: TrafficSelection & { readonly seconds?: number }],
  DagTraffic
> = callWithQuery(getDagTrafficRoute);
