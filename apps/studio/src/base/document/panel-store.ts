/** The way into the panel. Selecting a card shows it; this also moves the focus there. */
import { createStore } from 'zustand';
import { selectionStore, selectNode } from './selection-store.ts';
import { closeWorkbench } from './workbench-store.ts';

/** The row that is to unfold and take the focus, until it has done so. */
export const panelStore = createStore<{ readonly asked: string | undefined }>(() => ({
  asked: undefined,
}));

export const forgetAskedRow = (): void => panelStore.setState({ asked: undefined });

selectionStore.subscribe(({ selectedNode }, before) => {
  if (selectedNode !== before.selectedNode) forgetAskedRow();
});

/**
 * @param row `fails`, `more`, `mock`, `repeat`, `ports`, `port:NAME`, `new-outcome`, `outcome:ID`, `ran`,
 * `code`, or a slot of a block's form. Without one, or if the panel has no such row, its first control.
 */
export function openPanel(card: string, row = 'first'): void {
  selectNode(card);
  closeWorkbench();
  panelStore.setState({ asked: row });
}
