/** One interface over the versions of DAGs and of functions. */
import {
  type ApiResult,
  getDag,
  getDagVersion,
  getFunction,
  getFunctionVersion,
  ifUnchanged,
  listFunctionVersions,
  listPublishes,
  type OfDeleted,
  type PageQuery,
  previewBundle,
  previewFunction,
  putDag,
  putFunction,
  type Seen,
} from '@stormglass/client';
import {
  type BundleImported,
  dagDetail,
  type DagDetail,
  functionDetail,
  type FunctionDetail,
  type PublishList,
} from '@stormglass/contract';
import type { Backend } from '../../base/backend/backend.ts';
import { closeDocument } from '../../base/document/document-store.ts';
import { loadFunctions } from '../../base/document/function-store.ts';
import { codeText } from './Diffs.tsx';
import { dagText } from '../../base/diff/dag-changes.ts';

export type Definition = DagDetail | FunctionDetail;

export interface Versioned<T> {
  readonly kind: 'dag' | 'function';
  readonly current: (backend: Backend, name: string) => Promise<ApiResult<T>>;
  readonly list: (
    backend: Backend,
    name: string,
    page: PageQuery & OfDeleted,
  ) => Promise<ApiResult<PublishList>>;
  readonly get: (
    backend: Backend,
    name: string,
    version: number,
    of: OfDeleted,
  ) => Promise<ApiResult<T>>;
  readonly restore: (
    backend: Backend,
    name: string,
    old: T,
    seen: Seen,
  ) => Promise<ApiResult<unknown>>;
  /** The DAGs that restoring would break, and its warnings. */
  readonly preview?: (
    backend: Backend,
    name: string,
    old: T,
  ) => Promise<ApiResult<Pick<BundleImported, 'breaks' | 'dagWarnings'>>>;
  readonly schema: { safeParse(current: unknown): { readonly data?: T } };
  readonly textOf: (definition: T) => string;
  /** A warning shown before restoring. */
  readonly caution: string;
  /** The same, where the DAG or function has been deleted. */
  readonly cautionIfDeleted?: string;
}

export const versionedDag: Versioned<DagDetail> = {
  kind: 'dag',
  current: getDag,
  list: listPublishes,
  get: getDagVersion,
  restore: (backend, name, old, seen) =>
    putDag(backend, name, old, ifUnchanged(seen)).finally(closeDocument),
  // The restore itself says why it is refused.
  preview: (backend, name, old) =>
    previewBundle(backend, { stormglass: 2, onConflict: 'replace', dags: [{ ...old, name }] }).then(
      (result) => ({ ok: true, value: { dagWarnings: result.ok ? result.value.dagWarnings : [] } }),
    ),
  caution: 'Its functions keep today’s code.',
  cautionIfDeleted:
    'If one of its functions is deleted too, restore that first. Restore once more to bring back its triggers and its functions’ code of that time.',
  schema: dagDetail,
  textOf: dagText,
};

export const versionedFunction: Versioned<FunctionDetail> = {
  kind: 'function',
  current: getFunction,
  list: async (backend, name, page) => {
    const listed = await listFunctionVersions(backend, name, page);
    if (!listed.ok) return listed;
    const versions = listed.value.versions.map((entry) => ({
      ...entry,
      id: `${entry.version}`,
      functions: [],
      triggers: [],
    }));
    return { ok: true, value: { ...listed.value, versions } };
  },
  get: getFunctionVersion,
  restore: async (backend, name, old, seen) => {
    const response = await putFunction(backend, name, old, ifUnchanged(seen));
    await loadFunctions(backend);
    return response;
  },
  caution: 'Every DAG that calls this function runs that code from now on.',
  preview: previewFunction,
  schema: functionDetail,
  textOf: codeText,
};
