/** One interface over the versions of DAGs and of functions. */
import { dagDetail, functionDetail } from '@stormglass/contract';
import type { DagDetail, FunctionDetail, VersionList } from '@stormglass/contract';
import type { ComponentType } from 'react';
import { getDag, getDagVersion, listDagVersions, putDag } from '../api/dags.ts';
import {
  getFunction,
  getFunctionVersion,
  listFunctionVersions,
  putFunction,
  previewFunction,
} from '../api/functions.ts';
import type { Answer } from '../api/request.ts';
import { closeDocument } from '../document/document-store.ts';
import { loadFunctions } from '../library/function-store.ts';
import { DagDiff, FunctionDiff, type Pair } from './Diffs.tsx';
import type { Seen } from '../api/precondition.ts';
import { dagText } from './dag-changes.ts';

export type Definition = DagDetail | FunctionDetail;

export interface Versioned<T> {
  readonly kind: 'dag' | 'function';
  readonly current: (name: string) => Promise<Answer<T>>;
  readonly list: (name: string, cursor?: string) => Promise<Answer<VersionList>>;
  readonly get: (name: string, version: number) => Promise<Answer<T>>;
  readonly restore: (name: string, old: T, seen: Seen) => Promise<Answer<unknown>>;
  /** The DAGs that restoring would break. */
  readonly preview?: (
    name: string,
    old: T,
  ) => Promise<Answer<{ readonly breaks?: readonly string[] | undefined }>>;
  readonly schema: { safeParse(current: unknown): { readonly data?: T } };
  readonly textOf: (definition: T) => string;
  /** A warning shown before restoring. */
  readonly caution: string;
  readonly Diff: ComponentType<Pair<T>>;
}

export const versionedDag: Versioned<DagDetail> = {
  kind: 'dag',
  current: getDag,
  list: listDagVersions,
  get: getDagVersion,
  restore: (name, old, seen) => putDag(name, old, seen).finally(closeDocument),
  caution: 'Its functions keep today’s code: they have versions of their own.',
  schema: dagDetail,
  textOf: dagText,
  Diff: DagDiff,
};

export const versionedFunction: Versioned<FunctionDetail> = {
  kind: 'function',
  current: getFunction,
  list: listFunctionVersions,
  get: getFunctionVersion,
  restore: async (name, old, seen) => {
    const answer = await putFunction(name, old, seen);
    await loadFunctions();
    return answer;
  },
  caution: 'Every DAG that calls this function runs that code from now on.',
  preview: previewFunction,
  schema: functionDetail,
  textOf: ({ source }) => source,
  Diff: FunctionDiff,
};
