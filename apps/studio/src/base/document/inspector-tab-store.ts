/**
 * The inspector's open tab. Like the selection, it is set from the canvas and the run views too.
 */
import type { ReadRecord, WriteRecord } from '@stormglass/contract';
import { createStore, useStore } from 'zustand';
import type { Backend } from '../backend/backend.ts';
import { selectionStore, selectNode } from './selection-store.ts';
import { closeWorkbench } from './workbench-store.ts';
import { runStoreOf } from '../backend/run-store.ts';

/** `first` is whichever tab a node has first. */
export type InspectorTab =
  | 'first'
  | 'answer'
  | 'ran'
  | 'code'
  | 'options'
  | 'inputs'
  | 'reads'
  | 'why';

const inspectorTabStore = createStore<{ readonly tab: InspectorTab }>(() => ({
  tab: 'first',
}));

export const useInspectorTab = (): InspectorTab => useStore(inspectorTabStore, ({ tab }) => tab);

/** The inspector is wanted. That holds from node to node, until nothing is selected. */
const askedStore = createStore(() => false);

selectionStore.subscribe(({ selectedNode }) => {
  if (selectedNode === undefined) askedStore.setState(false, true);
});

export const useIsInspectorAsked = (): boolean => useStore(askedStore);

export const keepInspector = (): void => askedStore.setState(true, true);

export function askForInspector(): void {
  closeWorkbench();
  keepInspector();
}

export function openTab(tab: InspectorTab): void {
  askForInspector();
  inspectorTabStore.setState({ tab });
}

let isFocusOwed = false;

/** Opens the tab of options, which takes the focus as soon as it has loaded. */
export function openOptions(): void {
  isFocusOwed = true;
  openTab('options');
}

/** Calls `focus` for each {@link openOptions}, also one that came before. The answer unsubscribes. */
export function onOptionsOpened(focus: () => void): () => void {
  const pay = () => {
    if (isFocusOwed) focus();
    isFocusOwed = false;
  };
  pay();
  return inspectorTabStore.subscribe(pay);
}

/** Selects a read or write and its node, and opens the tab that explains it. */
export function explainAccess(backend: Backend, access: ReadRecord | WriteRecord): void {
  if (access.node !== undefined) selectNode(access.node);
  runStoreOf(backend).selectRecord(access.seq);
  openTab(access.kind === 'cache.read' ? 'why' : 'reads');
}
