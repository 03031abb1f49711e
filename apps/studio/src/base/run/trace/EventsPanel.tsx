/** The events of the run that its page shows. */
import type { EventRecord } from '@stormglass/contract';
import { useCallback } from 'react';
import { useBackend } from '../../backend/backend.ts';
import { useRunConflicts } from '../../backend/run-conflicts.ts';
import { selectNode, useSelectedNode } from '../../document/selection-store.ts';
import { useNodeRun } from '../../document/use-node-run.ts';
import { eventRowOf } from './event-row.ts';
import { EventsTable } from './EventsTable.tsx';
import { runStoreOf, shownStatus, useRun } from '../../backend/run-store.ts';

export function EventsPanel() {
  const backend = useBackend();
  const run = useRun((state) => state);
  const conflicts = useRunConflicts((state) => state.kinds);
  // Events name a node as it was called when it ran.
  const selectedNode = useNodeRun(useSelectedNode())?.node;
  const select = useCallback(
    (record: EventRecord) => {
      const { node } = eventRowOf(record);
      if (node !== undefined) selectNode(node);
      runStoreOf(backend).selectRecord(record.seq);
    },
    [backend],
  );
  return (
    <EventsTable
      records={run.records}
      nodes={run.nodes}
      conflicts={conflicts}
      invocation={run.invocation}
      missing={run.outcome?.waits?.length === 0 ? 'The run has not begun.' : run.trace?.missing}
      startedAt={run.summary?.startedAt}
      isRunning={shownStatus(run) === 'running'}
      selectedSeq={run.selectedSeq}
      selectedNode={selectedNode}
      onSelect={select}
    />
  );
}
