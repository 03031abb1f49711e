/** `/api/v1/functions`: functions and their versions. */
import {
  type FunctionArtifact,
  functionArtifact,
  type FunctionBody,
  type FunctionDetail,
  functionDetail,
  functionList,
  type FunctionSaved,
  functionSaved,
  type FunctionSummary,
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

const path = (name: string) => `/api/v1/functions/${segmentOf(name)}`;

export const listFunctions = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<readonly FunctionSummary[]>> =>
  client
    .request('GET', '/api/v1/functions', { ...options, schema: functionList })
    .then((result) => mapResult(result, (list) => list.functions));

export const getFunction = (
  client: Client,
  name: string,
  options?: RequestOptions,
): Promise<ApiResult<FunctionDetail>> =>
  client.request('GET', path(name), { ...options, schema: functionDetail });

/** Creates or replaces a function. `syntax-error` and `unsupported-signature` have `line` and `column`. */
export const putFunction = (
  client: Client,
  name: string,
  body: FunctionBody,
  options?: WriteOptions,
): Promise<ApiResult<FunctionSaved>> =>
  client.request('PUT', path(name), { ...options, schema: functionSaved, body });

/** Fails with `function-in-use` while a DAG uses the function. */
export const deleteFunction = (
  client: Client,
  name: string,
  options?: WriteOptions,
): Promise<ApiResult<undefined>> =>
  client.request('DELETE', path(name), { ...options, schema: ignoredBody });

/** Versions and past invocations move to the new name. Fails with `name-taken`. */
export const renameFunction = (
  client: Client,
  name: string,
  newName: string,
  options?: WriteOptions,
): Promise<ApiResult<FunctionDetail>> =>
  client.request('PATCH', path(name), {
    ...options,
    schema: functionDetail,
    body: { name: newName },
  });

/** One page, newest first. */
export const listFunctionVersions = (
  client: Client,
  name: string,
  page: PageQuery & OfDeleted = {},
  options?: RequestOptions,
): Promise<ApiResult<VersionList>> =>
  client.request('GET', `${path(name)}/versions${queryText(page)}`, {
    ...options,
    schema: versionList,
  });

export const getFunctionVersion = (
  client: Client,
  name: string,
  version: number,
  { deleted, ...options }: RequestOptions & OfDeleted = {},
): Promise<ApiResult<FunctionDetail>> =>
  client.request('GET', `${path(name)}/versions/${version}${queryText({ deleted })}`, {
    ...options,
    schema: functionDetail,
  });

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
  client.request('GET', `${path(name)}/artifact${queryText({ version, deleted })}`, {
    ...options,
    schema: functionArtifact,
  });

/** A dry run of {@link putFunction}: reports the DAGs that would break, and saves nothing. */
export const previewFunction = (
  client: Client,
  name: string,
  body: FunctionBody,
  options?: RequestOptions,
): Promise<ApiResult<FunctionSaved>> =>
  client.request('PUT', `${path(name)}?dryRun=true`, { ...options, schema: functionSaved, body });
