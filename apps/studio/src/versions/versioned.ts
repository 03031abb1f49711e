/** What has versions, DAGs and functions, behind one shape. */
import type { DagDetail, FunctionDetail, VersionList } from '@stormglass/core';
import type { ComponentType } from 'react';
import { getDag, getDagVersion, listDagVersions, putDag } from '../api/dags.ts';
import {
  getFunction,
  getFunctionVersion,
  listFunctionVersions,
  putFunction,
} from '../api/functions.ts';
import type { Answer } from '../api/request.ts';
import { closeDocument } from '../document/document-store.ts';
import { loadFunctions } from '../library/function-store.ts';
import { DagDiff, FunctionDiff, type Pair } from './Diffs.tsx';

export interface Versioned<T> {
  readonly kind: 'dag' | 'function';
  readonly current: (
    name: string,
  ) => Promise<Answer<{ readonly name: string; readonly version: number }>>;
  readonly list: (name: string, cursor?: string) => Promise<Answer<VersionList>>;
  readonly get: (name: string, version: number) => Promise<Answer<T>>;
  readonly restore: (name: string, old: T) => Promise<Answer<unknown>>;
  /** What to know before restoring. */
  readonly caution: string;
  readonly Diff: ComponentType<Pair<T>>;
}

export const versionedDag: Versioned<DagDetail> = {
  kind: 'dag',
  current: getDag,
  list: listDagVersions,
  get: getDagVersion,
  restore: (name, old) => putDag(name, old).finally(closeDocument),
  caution: 'Its functions keep today’s code: they have versions of their own.',
  Diff: DagDiff,
};

export const versionedFunction: Versioned<FunctionDetail> = {
  kind: 'function',
  current: getFunction,
  list: listFunctionVersions,
  get: getFunctionVersion,
  restore: async (name, old) => {
    const answer = await putFunction(name, old);
    await loadFunctions();
    return answer;
  },
  caution: 'Every DAG that calls this function runs that code from now on.',
  Diff: FunctionDiff,
};
