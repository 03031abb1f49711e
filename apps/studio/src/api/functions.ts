/**
 * `/api/v1/functions`.
 */
import {
  functionDetail,
  functionList,
  functionSaved,
  functionSummary,
  versionList,
} from '@stormglass/contract';
import type {
  FunctionBody,
  FunctionDetail,
  FunctionSummary,
  VersionList,
} from '@stormglass/contract';
import type { FunctionName } from '@stormglass/core';
import { nothing } from './nothing.ts';
import { request } from './request.ts';
import type { Answer } from './request.ts';
import { queryText } from './query.ts';
import { orAbsent, precondition, type Seen } from './precondition.ts';

const path = (name: FunctionName) => `/functions/${encodeURIComponent(name)}`;

export async function listFunctions(): Promise<Answer<readonly FunctionSummary[]>> {
  const answer = await request('GET', '/functions', { schema: functionList });
  return answer.ok ? { ok: true, value: answer.value.functions } : answer;
}

export const getFunction = (name: FunctionName): Promise<Answer<FunctionDetail>> =>
  request('GET', path(name), { schema: functionDetail });

/** Problems: `syntax-error` and `unsupported-signature` with `line` and `column`, `invalid-name`. */
export const putFunction = (
  name: FunctionName,
  body: FunctionBody,
  seen: Seen,
): Promise<Answer<FunctionSummary>> =>
  request('PUT', path(name), { schema: functionSummary, body, headers: precondition(seen) });

/** What `putFunction` would answer, with the DAGs that it would break. Saves nothing. */
export const previewFunction = (name: FunctionName, body: FunctionBody) =>
  request('PUT', `${path(name)}?dryRun=true`, { schema: functionSaved, body });

/** Problem `function-in-use` while a DAG uses it. */
export const deleteFunction = (name: FunctionName, seen: Seen): Promise<Answer<undefined>> =>
  request('DELETE', path(name), { schema: nothing, headers: precondition(seen) }).then(orAbsent);

/** Versions and runs go along. Problem `name-taken`. */
export const renameFunction = (
  name: FunctionName,
  to: FunctionName,
  seen: Seen,
): Promise<Answer<FunctionSummary>> =>
  request('PATCH', path(name), {
    schema: functionSummary,
    body: { name: to },
    headers: precondition(seen),
  });

export const listFunctionVersions = (
  name: FunctionName,
  cursor?: string,
): Promise<Answer<VersionList>> =>
  request('GET', `${path(name)}/versions${queryText({ cursor })}`, { schema: versionList });

export const getFunctionVersion = (
  name: FunctionName,
  version: number,
): Promise<Answer<FunctionDetail>> =>
  request('GET', `${path(name)}/versions/${version}`, { schema: functionDetail });
