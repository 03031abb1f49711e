/**
 * The right panel: the selected node, or else the triggers of this DAG.
 */
import type { DagName } from '@stormglass/core';
import { lazy } from 'react';
import { useLocation } from 'wouter';
import { useStore } from 'zustand';
import { dagAddress } from '../../base/address/addresses.ts';
import { useDocument } from '../../base/document/document-store.ts';
import { selectionStore } from '../../base/document/selection-store.ts';
import { Region } from '../../base/ui/Region.tsx';
import { useIsTriggersShown } from './use-room-for-triggers.ts';
import { lazyComponent } from '../../base/ui/lazy-component.ts';
import styles from './Workspace.module.css';

export async function loadSelectionInspector() {
  const { SelectionInspector: component } = await import('./SelectionInspector.tsx');
  return { default: component };
}

const SelectionInspector = lazy(loadSelectionInspector);

const TriggersPanel = lazyComponent(
  async () => (await import('../../author/triggers/TriggersPanel.tsx')).TriggersPanel,
);

interface InspectorRegionProps {
  readonly dag: DagName;
  /** The workbench has the selection. */
  readonly isReplaced: boolean;
}

export function InspectorRegion({ dag, isReplaced }: InspectorRegionProps) {
  const selectedNode = useStore(selectionStore, (selection) => selection.selectedNode);
  const { nodes } = useDocument();
  const isSelected = isReplaced || nodes.some(({ id }) => id === selectedNode);
  const isTriggersShown = useIsTriggersShown();
  const [, navigate] = useLocation();
  return (
    <section className={styles['inspector']} aria-label="Inspector" data-region>
      <Region>{isSelected && !isReplaced && <SelectionInspector />}</Region>
      {isTriggersShown && (
        // Only hidden while a node is selected, so that unsaved changes of a trigger stay.
        <div className={styles['triggers']} hidden={isSelected}>
          <Region>
            <TriggersPanel
              key={dag}
              subject={{ kind: 'dag', name: dag }}
              onClose={() => navigate(dagAddress(dag))}
            />
          </Region>
        </div>
      )}
    </section>
  );
}
