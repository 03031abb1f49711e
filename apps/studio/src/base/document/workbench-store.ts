/**
 * Whether the selected node is on the workbench. It stays open from node to node, until nothing is selected.
 */
import { createStore, useStore } from 'zustand';
import { selectionStore } from './selection-store.ts';

/** Something that the workbench is to do as soon as it has loaded: focus its code, or run the node alone. */
type Request = 'focus' | 'run';

const workbenchStore = createStore<{ readonly isOpen: boolean }>(() => ({ isOpen: false }));

let pending: Request | undefined;

export const useIsWorkbenchOpen = (): boolean => useStore(workbenchStore, ({ isOpen }) => isOpen);

export function openWorkbench(request?: Request): void {
  pending = request;
  workbenchStore.setState({ isOpen: true });
}

export function closeWorkbench(): void {
  pending = undefined;
  workbenchStore.setState({ isOpen: false });
}

selectionStore.subscribe(({ selectedNode }) => {
  if (selectedNode === undefined) closeWorkbench();
});

/** Calls `act` for each such request, also one that came before. The answer unsubscribes. */
export function onRequest(request: Request, act: () => void): () => void {
  const serve = () => {
    if (pending !== request) return;
    pending = undefined;
    act();
  };
  serve();
  return workbenchStore.subscribe(serve);
}
