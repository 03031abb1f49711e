/** A node's part of the shown run, or of the earlier run that has committed it. */
import type { NodeId } from '@stormglass/core';
import { shownStatus, useRun } from '../../backend/run-store.ts';
import { useNodeRun } from '../../document/use-node-run.ts';
import { checkpointedNodes, ownOrEarlier, useEarlierNodes } from './committed-nodes.ts';

export const useEarlierOfShown = () =>
  useEarlierNodes(useRun(({ outcome, trace }) => (outcome ?? trace)?.retryOf));

export function useShownNode(node: NodeId) {
  const own = useNodeRun(node);
  const id = own?.node ?? node;
  const earlier = useEarlierOfShown();
  // Once the run has succeeded everything is committed, which is no news.
  const isCheckpointed = useRun(
    (state) => shownStatus(state) !== 'succeeded' && checkpointedNodes(state.records).has(id),
  );
  const run = ownOrEarlier(own, earlier.get(id));
  const isEarlier = run !== own;
  return {
    run,
    isEarlier,
    isCommitted: (isEarlier || isCheckpointed) && run?.status === 'succeeded',
  };
}
