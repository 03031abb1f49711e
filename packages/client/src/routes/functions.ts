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
import type { OfDeleted } from './deleted.ts';

export const listFunctions: ListRoute<FunctionSummary> = /* @__PURE__ */ listRoute(
  'functions',
  functionList,
);

export const getFunction: GetRoute<FunctionDetail> = /* @__PURE__ */ getRoute(
  'functions',
  functionDetail,
);

/** Creates or replaces a function. `syntax-error` and `unsupported-signature` have `line` and `column`. */
export const putFunction: PutRoute<FunctionBody, FunctionSaved> = /* @__PURE__ */ putRoute(
  'functions',
  functionSaved,
);

/** Fails with `function-in-use` while a DAG uses the function. */
export const deleteFunction = /* @__PURE__ */ deleteRoute('functions');

/** Versions and past invocations move to the new name. Fails with `name-taken`. */
export const renameFunction: RenameRoute<FunctionDetail> = /* @__PURE__ */ renameRoute(
  'functions',
  functionDetail,
);

/** One page, newest first. */
export const listFunctionVersions: VersionsRoute = /* @__PURE__ */ versionsRoute('functions');

export const getFunctionVersion: VersionRoute<FunctionDetail> = /* @__PURE__ */ versionRoute(
  'functions',
  functionDetail,
);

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
  client.request('GET', `${pathOf('functions', name)}/artifact${queryText({ version, deleted })}`, {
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
  client.request('PUT', `${pathOf('functions', name)}?dryRun=true`, {
    ...options,
    schema: functionSaved,
    body,
  });
