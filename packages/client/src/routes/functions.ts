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
  getRoute,
  listRoute,
  pathOf,
  putRoute,
  renameRoute,
  versionRoute,
  versionsRoute,
} from './definition-routes.ts';
import type { OfDeleted } from './deleted.ts';

export const listFunctions = /* @__PURE__ */ listRoute<'functions', FunctionSummary>(
  'functions',
  functionList,
);

export const getFunction = /* @__PURE__ */ getRoute<FunctionDetail>('functions', functionDetail);

/** Creates or replaces a function. `syntax-error` and `unsupported-signature` have `line` and `column`. */
export const putFunction = /* @__PURE__ */ putRoute<FunctionBody, FunctionSaved>(
  'functions',
  functionSaved,
);

/** Fails with `function-in-use` while a DAG uses the function. */
export const deleteFunction = /* @__PURE__ */ deleteRoute('functions');

/** Versions and past invocations move to the new name. Fails with `name-taken`. */
export const renameFunction = /* @__PURE__ */ renameRoute<FunctionDetail>(
  'functions',
  functionDetail,
);

/** One page, newest first. */
export const listFunctionVersions = /* @__PURE__ */ versionsRoute('functions');

export const getFunctionVersion = /* @__PURE__ */ versionRoute<FunctionDetail>(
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
