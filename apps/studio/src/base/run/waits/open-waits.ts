/** Finds the open waits of the shown run. */
import type { OpenWait } from '@stormglass/contract';
import { type NodeId, topNodeOf } from '@stormglass/core';
import { type RunState, shownStatus } from '../../backend/run-store.ts';

/** With `node`, only its own and those of its nested calls. */
export function openWaitsOf(run: RunState, node?: NodeId): readonly OpenWait[] {
  const waits = (shownStatus(run) === 'suspended' && run.outcome?.waits) || [];
  return node === undefined ? waits : waits.filter((wait) => topNodeOf(wait.node) === node);
}
