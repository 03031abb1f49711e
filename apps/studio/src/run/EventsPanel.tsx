/** The events of the run that the editor shows. */
import type { EventRecord } from '@stormglass/contract';
import { selectNode, useSelectedNode } from '../document/selection-store.ts';
import { eventRowOf } from './event-row.ts';
import { EventsTable } from './EventsTable.tsx';
import { runStore, shownStatus, useNodeRun, useRun } from './run-store.ts';

function select(record: EventRecord): void {
  const { node } = eventRowOf(record);
  if (node !== undefined) selectNode(node);
  runStore.selectRecord(record.seq);
}

export function EventsPanel() {
  const run = useRun((state) => state);
  // Events name a node as it was called when it ran.
  const selectedNode = useNodeRun(useSelectedNode())?.node;
  return (
    <EventsTable
      records={run.records}
      nodes={run.nodes}
      invocation={run.invocation}
      missing={run.trace?.missing}
      startedAt={run.summary?.startedAt}
      isRunning={shownStatus(run) === 'running'}
      selectedSeq={run.selectedSeq}
      selectedNode={selectedNode}
      onSelect={select}
    />
  );
}
