/** Names a *For each* as it was drawn, in every text about a group of *To do*. */
import { type ApiResult, getProgram, listRunsOfGroup } from '@stormglass/client';
import type { InvocationProgram, RunGroup } from '@stormglass/contract';
import { useBackend } from '../../base/backend/backend.ts';
import { useSnapshot } from '../../base/backend/queries.ts';
import { useDrawnTextOf } from '../../base/blocks/drawn-names.ts';

/** The studio ends the names of a box's inner nodes in this way. Other groups need no request. */
const INNER_NODE = /-(?:list|item)\b/u;

const NO_PROGRAM: ApiResult<Pick<InvocationProgram, 'dag'>> = { ok: true, value: {} };

/**
 * The names come from the DAG as one of the group's runs had it, since it may have been changed or deleted.
 * @param loaded a run of the group, if its rows are loaded
 */
export function useGroupText(group: RunGroup, loaded: string | undefined) {
  const backend = useBackend();
  const { id, dag, node = '', cause, concern } = group;
  const isNeeded =
    dag !== undefined && (loaded !== undefined || INNER_NODE.test(`${node} ${cause}`));
  const { value } = useSnapshot(['DAG of group', id, isNeeded], async () => {
    if (!isNeeded) return NO_PROGRAM;
    if (loaded !== undefined) return getProgram(backend, loaded);
    const page = await listRunsOfGroup(backend, id, {
      limit: 1,
      ...(concern && { with: 'concerns' }),
    });
    if (!page.ok) return page;
    const [run] = page.value.invocations;
    return run === undefined ? NO_PROGRAM : getProgram(backend, run.invocation);
  });
  return useDrawnTextOf(value?.dag, undefined);
}
