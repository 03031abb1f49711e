/**
 * Builds the routes that DAGs, functions and triggers share. Each route is built by a call of its own that
 * is marked as pure, so that a bundler keeps only the routes and schemas that a page uses.
 */
import { type VersionList, versionList } from '@stormglass/contract';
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
import type { Schema } from '../unknown-values.ts';
import type { OfDeleted } from './deleted.ts';

type Collection = 'dags' | 'functions' | 'triggers';

export const pathOf = (collection: Collection, name: string): string =>
  `/api/v1/${collection}/${segmentOf(name)}`;

export const listRoute =
  <Name extends Collection, Item>(
    collection: Name,
    schema: Schema<Readonly<Record<Name, readonly Item[]>>>,
  ) =>
  (client: Client, options?: RequestOptions): Promise<ApiResult<readonly Item[]>> =>
    client
      .request('GET', `/api/v1/${collection}`, { ...options, schema })
      .then((result) => mapResult(result, (list) => list[collection]));

export const getRoute =
  <Detail>(collection: Collection, schema: Schema<Detail>) =>
  (client: Client, name: string, options?: RequestOptions): Promise<ApiResult<Detail>> =>
    client.request('GET', pathOf(collection, name), { ...options, schema });

export const putRoute =
  // oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- no argument has the body's type
  <Body, Saved>(collection: Collection, schema: Schema<Saved>) =>
    (client: Client, name: string, body: Body, options?: WriteOptions): Promise<ApiResult<Saved>> =>
      client.request('PUT', pathOf(collection, name), { ...options, schema, body });

export const deleteRoute =
  (collection: Collection) =>
  (client: Client, name: string, options?: WriteOptions): Promise<ApiResult<undefined>> =>
    client.request('DELETE', pathOf(collection, name), { ...options, schema: ignoredBody });

export const renameRoute =
  <Detail>(collection: Collection, schema: Schema<Detail>) =>
  (
    client: Client,
    name: string,
    newName: string,
    options?: WriteOptions,
  ): Promise<ApiResult<Detail>> =>
    client.request('PATCH', pathOf(collection, name), {
      ...options,
      schema,
      body: { name: newName },
    });

export const versionsRoute =
  (collection: Collection) =>
  (
    client: Client,
    name: string,
    page: PageQuery & OfDeleted = {},
    options?: RequestOptions,
  ): Promise<ApiResult<VersionList>> =>
    client.request('GET', `${pathOf(collection, name)}/versions${queryText(page)}`, {
      ...options,
      schema: versionList,
    });

export const versionRoute =
  <Detail>(collection: Collection, schema: Schema<Detail>) =>
  (
    client: Client,
    name: string,
    version: number,
    { deleted, ...options }: RequestOptions & OfDeleted = {},
  ): Promise<ApiResult<Detail>> =>
    client.request(
      'GET',
      `${pathOf(collection, name)}/versions/${version}${queryText({ deleted })}`,
      { ...options, schema },
    );
