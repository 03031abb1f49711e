/** `/api/v1/functions`: functions and their versions. */
import {
  deleteFunctionRoute,
  type FunctionArtifact,
  type FunctionBody,
  type FunctionDetail,
  type FunctionSaved,
  type FunctionSummary,
  getFunctionArtifactRoute,
  getFunctionRoute,
  getFunctionVersionRoute,
  listFunctionsRoute,
  listFunctionVersionsRoute,
  putFunctionRoute,
  renameFunctionRoute,
  type VersionList,
} from '@stormglass/contract';
import { type Call, call, callForField, callWithQuery, send } from '../http/calls.ts';
import type { ApiResult, Client, RequestOptions, WriteOptions } from '../http/client.ts';
import type { PageQuery } from '../http/query.ts';
import type { OfDeleted } from './deleted.ts';

export const listFunctions: Call<[], readonly FunctionSummary[]> = callForField(
  listFunctionsRoute,
  'functions',
);

export const getFunction: Call<[name: string], FunctionDetail> = call(getFunctionRoute);

/** Creates or replaces a function. `syntax-error` and `unsupported-signature` have `line` and `column`. */
export const putFunction: Call<[name: string, body: FunctionBody], FunctionSaved, WriteOptions> =
  call(putFunctionRoute);

/** Fails with `function-in-use` while a DAG uses the function. */
export const deleteFunction: Call<[name: string], undefined, WriteOptions> =
  call(deleteFunctionRoute);

/** Versions and past invocations move to the new name. Fails with `name-taken`. */
export const renameFunction = (
  client: Client,
  name: string,
  newName: string,
  options?: WriteOptions,
): Promise<ApiResult<FunctionDetail>> =>
  send(client, renameFunctionRoute, [name], { ...options, body: { name: newName } });

/** One page, newest first. */
export const listFunctionVersions: Call<[name: string, page?: PageQuery & OfDeleted], VersionList> =
  callWithQuery(listFunctionVersionsRoute);

export const getFunctionVersion = (
  client: Client,
  name: string,
  version: number,
  { deleted, ...options }: RequestOptions & OfDeleted = {},
): Promise<ApiResult<FunctionDetail>> =>
  send(client, getFunctionVersionRoute, [name, version], options, { deleted });

/** The artifact of the newest version by default. Fails with `not-found` if the function imports nothing. */
export const getFunctionArtifact = (
  client: Client,
  name: string,
  {
    version,
    deleted,
    ...options
  }: RequestOptions & OfDeleted & { readonly version?: number | undefined } = {},
): Promise<ApiResult<FunctionArtifact>> =>
  send(client, getFunctionArtifactRoute, [name], options, { version, deleted });

/** A dry run of {@link putFunction}: reports the DAGs that would break, and saves nothing. */
export const previewFunction: Call<[name: string, body: FunctionBody], FunctionSaved> = call(
  putFunctionRoute,
  { dryRun: true },
);
