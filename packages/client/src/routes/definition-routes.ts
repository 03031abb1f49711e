/**
 * Builds the routes that DAGs, functions and triggers share. Each route is built by a call of its own that
 * is marked as pure, so that a bundler keeps only the routes and schemas that a page uses. The types
 * have names because inferred ones would spell out each schema in the published declarations.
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

export type ListRoute<Item> = (
  client: Client,
  options?: RequestOptions,
) => Promise<ApiResult<readonly Item[]>>;

export const listRoute =
  <Name extends Collection, Item>(
    collection: Name,
    schema: Schema<Readonly<Record<Name, readonly Item[]>>>,
  ): ListRoute<Item> =>
  (client, options) =>
    client
      .request('GET', `/api/v1/${collection}`, { ...options, schema })
      .then((result) => mapResult(result, (list) => list[collection]));

export type GetRoute<Detail> = (
  client: Client,
  name: string,
  options?: RequestOptions,
) => Promise<ApiResult<Detail>>;

export const getRoute =
  <Detail>(collection: Collection, schema: Schema<Detail>): GetRoute<Detail> =>
  (client, name, options) =>
    client.request('GET', pathOf(collection, name), { ...options, schema });

export type PutRoute<Body, Saved> = (
  client: Client,
  name: string,
  body: Body,
  options?: WriteOptions,
) => Promise<ApiResult<Saved>>;

export const putRoute =
  <Saved>(collection: Collection, schema: Schema<Saved>): PutRoute<unknown, Saved> =>
  (client, name, body, options) =>
    client.request('PUT', pathOf(collection, name), { ...options, schema, body });

export const deleteRoute =
  (collection: Collection) =>
  (client: Client, name: string, options?: WriteOptions): Promise<ApiResult<undefined>> =>
    client.request('DELETE', pathOf(collection, name), { ...options, schema: ignoredBody });

export type RenameRoute<Detail> = (
  client: Client,
  name: string,
  newName: string,
  options?: WriteOptions,
) => Promise<ApiResult<Detail>>;

export const renameRoute =
  <Detail>(collection: Collection, schema: Schema<Detail>): RenameRoute<Detail> =>
  (client, name, newName, options) =>
    client.request('PATCH', pathOf(collection, name), {
      ...options,
      schema,
      body: { name: newName },
    });

export type VersionsRoute = (
  client: Client,
  name: string,
  page?: PageQuery & OfDeleted,
  options?: RequestOptions,
) => Promise<ApiResult<VersionList>>;

export const versionsRoute =
  (collection: Collection): VersionsRoute =>
  (client, name, page = {}, options) =>
    client.request('GET', `${pathOf(collection, name)}/versions${queryText(page)}`, {
      ...options,
      schema: versionList,
    });

export type VersionRoute<Detail> = (
  client: Client,
  name: string,
  version: number,
  options?: RequestOptions & OfDeleted,
) => Promise<ApiResult<Detail>>;

export const versionRoute =
  <Detail>(collection: Collection, schema: Schema<Detail>): VersionRoute<Detail> =>
  (client, name, version, { deleted, ...options } = {}) =>
    client.request(
      'GET',
      `${pathOf(collection, name)}/versions/${version}${queryText({ deleted })}`,
      { ...options, schema },
    );
