/**
 * The right panel: the selected node or function, or else the triggers or the runs of this DAG.
 */
import type { DagName } from '@stormglass/core';
import { lazy, useEffect } from 'react';
import { useLocation } from 'wouter';
import { useStore } from 'zustand';
import { dagAddress } from '../../base/address/addresses.ts';
import { useDocument } from '../../base/document/document-store.ts';
import { selectionStore } from '../../base/document/selection-store.ts';
import { Region } from '../../base/ui/Region.tsx';
import { useIsTriggersShown } from './use-room-for-triggers.ts';
import { useWideForCode } from './use-wide-for-code.ts';
import styles from './Workspace.module.css';

export async function loadSelectionInspector() {
  const { SelectionInspector: component } = await import('./SelectionInspector.tsx');
  return { default: component };
}

const SelectionInspector = lazy(loadSelectionInspector);

const RunOverview = lazy(async () => {
  const { RunOverview: component } = await import('../../base/run/result/RunOverview.tsx');
  return { default: component };
});

const TriggersPanel = lazy(async () => {
  const { TriggersPanel: component } = await import('../../author/triggers/TriggersPanel.tsx');
  return { default: component };
});

interface InspectorRegionProps {
  readonly dag: DagName;
  /** Told whether the inspector lies over its neighbours. */
  readonly onWide: (isWide: boolean) => void;
}

export function InspectorRegion({ dag, onWide }: InspectorRegionProps) {
  const selectedNode = useStore(selectionStore, (selection) => selection.selectedNode);
  const openFunction = useStore(selectionStore, (selection) => selection.openFunction);
  const { nodes } = useDocument();
  const isNode = nodes.some(({ id }) => id === selectedNode);
  const wide = useWideForCode(isNode ? selectedNode : openFunction);
  const isSelected = isNode || openFunction !== undefined;
  const isTriggersShown = useIsTriggersShown();
  const [, navigate] = useLocation();
  const isWide = wide['data-wide'] === true;
  useEffect(() => onWide(isWide), [onWide, isWide]);
  return (
    <section className={styles['inspector']} aria-label="Inspector" data-region {...wide}>
      <Region>
        {isSelected ? <SelectionInspector /> : !isTriggersShown && <RunOverview dag={dag} />}
      </Region>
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
