/** The nodes that a checkpoint has committed: one of the run itself, or of the runs that it retries. */
import { getTrace } from '@stormglass/client';
import { type EventRecord, type NodeRun, RunCursor } from '@stormglass/contract';
import type { InvocationId, NodeId } from '@stormglass/core';
import { useEffect } from 'react';
import { createStore, useStore } from 'zustand';
import { type Backend, perBackend, useBackend } from '../../backend/backend.ts';

type Nodes = ReadonlyMap<NodeId, NodeRun>;

const NONE: Nodes = new Map();
const memo = new WeakMap<EventRecord, Nodes>();

/** False for a node whose status was only inferred from the end of the run. */
const hasEvents = (run: NodeRun | undefined): boolean =>
  (run?.startedAt ?? run?.skipped ?? run?.error) !== undefined;

/** The nodes that had ended at the last checkpoint among a run's own records. */
export function checkpointedNodes(records: readonly EventRecord[]): Nodes {
  const at = records.findLastIndex(({ kind }) => kind === 'invocation.suspended');
  const checkpoint = records[at];
  if (checkpoint === undefined) return NONE;
  const nodes =
    memo.get(checkpoint) ??
    new Map(
      [...new RunCursor().seek(records, at + 1).nodes].filter(
        ([, run]) => run.status !== 'waiting' && run.status !== 'running',
      ),
    );
  memo.set(checkpoint, nodes);
  return nodes;
}

/** A retry has no events of the nodes that it took over, so these show their earlier run. */
export const ownOrEarlier = (own: NodeRun | undefined, earlier: NodeRun | undefined) =>
  hasEvents(own) ? own : (earlier ?? own);

async function loadEarlier(backend: Backend, retryOf: InvocationId | undefined): Promise<Nodes> {
  const trace = retryOf === undefined ? undefined : await getTrace(backend, retryOf);
  if (trace?.ok !== true) return NONE;
  const before = await loadEarlier(backend, trace.value.retryOf);
  return new Map([...before, ...checkpointedNodes(trace.value.events)]);
}

const earlierStoreOf = perBackend(() =>
  createStore<{ readonly retryOf?: InvocationId; readonly nodes: Nodes }>(() => ({ nodes: NONE })),
);

/** The nodes that the runs before a retry have committed. Empty while they load, and without their traces. */
export function useEarlierNodes(retryOf: InvocationId | undefined): Nodes {
  const backend = useBackend();
  const store = earlierStoreOf(backend);
  useEffect(() => {
    if (retryOf === undefined || store.getState().retryOf === retryOf) return;
    store.setState({ retryOf, nodes: NONE });
    void loadEarlier(backend, retryOf).then((nodes) => {
      if (store.getState().retryOf === retryOf) store.setState({ nodes });
    });
  }, [backend, store, retryOf]);
  return useStore(store, (state) => (state.retryOf === retryOf ? state.nodes : NONE));
}
