/**
 * `/api/v1/dags`.
 */
import { dagDetail, dagList, versionList } from '@stormglass/contract';
import type { DagBody, DagDetail, VersionList } from '@stormglass/contract';
import type { DagName } from '@stormglass/core';
import { nothing } from './nothing.ts';
import { request } from './request.ts';
import type { Answer } from './request.ts';
import { queryText } from './query.ts';
import { orAbsent, precondition, type Seen } from './precondition.ts';

const path = (name: DagName) => `/dags/${encodeURIComponent(name)}`;

export async function listDags(): Promise<Answer<readonly DagDetail[]>> {
  const answer = await request('GET', '/dags', { schema: dagList });
  return answer.ok ? { ok: true, value: answer.value.dags } : answer;
}

export const getDag = (name: DagName): Promise<Answer<DagDetail>> =>
  request('GET', path(name), { schema: dagDetail });

/** The DAG if there is one. For names that are expected to be free: no failed request in the console. */
export async function findDag(name: DagName): Promise<Answer<DagDetail | undefined>> {
  const answer = await listDags();
  if (!answer.ok) return answer;
  return { ok: true, value: answer.value.find((dag) => dag.name === name) };
}

export const putDag = (name: DagName, body: DagBody, seen: Seen): Promise<Answer<DagDetail>> =>
  request('PUT', path(name), { schema: dagDetail, body, headers: precondition(seen) });

export const deleteDag = (name: DagName, seen: Seen): Promise<Answer<undefined>> =>
  request('DELETE', path(name), { schema: nothing, headers: precondition(seen) }).then(orAbsent);

/** Versions and runs go along. Problem `name-taken`. */
export const renameDag = (name: DagName, to: DagName, seen: Seen): Promise<Answer<DagDetail>> =>
  request('PATCH', path(name), {
    schema: dagDetail,
    body: { name: to },
    headers: precondition(seen),
  });

export const listDagVersions = (name: DagName, cursor?: string): Promise<Answer<VersionList>> =>
  request('GET', `${path(name)}/versions${queryText({ cursor })}`, { schema: versionList });

export const getDagVersion = (name: DagName, version: number): Promise<Answer<DagDetail>> =>
  request('GET', `${path(name)}/versions/${version}`, { schema: dagDetail });
