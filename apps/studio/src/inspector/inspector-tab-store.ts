/**
 * The inspector's open tab. Like the selection, it is set from the canvas and the run views too.
 */
import { createStore, useStore } from 'zustand';
import { selectNode } from '../document/selection-store.ts';
import type { Access } from '../run/access-chips.ts';
import { runStore } from '../run/run-store.ts';

export type InspectorTab = 'code' | 'inputs' | 'reads' | 'why';

const inspectorTabStore = createStore<{ readonly tab: InspectorTab }>(() => ({
  tab: 'code',
}));

export const useInspectorTab = (): InspectorTab => useStore(inspectorTabStore, ({ tab }) => tab);

export function openTab(tab: InspectorTab): void {
  inspectorTabStore.setState({ tab });
}

/** Selects a read or write and its node, and opens the tab that explains it. */
export function explainAccess(access: Access): void {
  if (access.node !== undefined) selectNode(access.node);
  runStore.selectRecord(access.seq);
  openTab(access.kind === 'cache.read' ? 'why' : 'reads');
}
