import type { Failure } from '@stormglass/core';
import { storeKeyOf } from '../records/store-key.ts';
import type { NodeValues } from '../values/node-values.ts';

/**
 * Delays the refusal of a merge that has missed a delete until that delete is durable or has failed. The run
 * restarts at once, and no cache can read the delete earlier, so on a slow disk the run would call its
 * functions in a tight loop.
 */
export function refuseWhenReadable(
  { groupCommit }: NodeValues,
  { type, key }: Failure,
  refuse: () => void,
): void {
  if (type === 'key-deleted' && key !== undefined)
    groupCommit.afterPending(storeKeyOf('user', key), refuse);
  else refuse();
}
