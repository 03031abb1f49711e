import type { InvocationStatus } from '@stormglass/contract';
import { queryText, type Query } from '../api/query.ts';
import { runAddress } from '../run/run-address.ts';

export const runsAddress = (filters: Query): string => `/runs${queryText(filters)}`;

export type ListedRun = Pick<InvocationStatus, 'invocation' | 'dag' | 'function'>;

/** The address of a run of a DAG or a function. With `t` in the query it opens Step. */
export function listedRunAddress(run: ListedRun, query: Query = {}): string {
  const path =
    run.dag === undefined
      ? `/f/${encodeURIComponent(run.function ?? '')}/r/${encodeURIComponent(run.invocation)}`
      : runAddress(run.dag, run.invocation);
  return path + queryText(query);
}
