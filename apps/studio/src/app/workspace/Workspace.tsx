/** The editor's arrangement: the library, the headline, and below it the canvas and the panel. */
import type { DagName } from '@stormglass/core';
import { type CSSProperties, lazy, useEffect } from 'react';
import { Canvas } from '../../author/canvas/Canvas.tsx';
import { showNote, showVerdict, useInteraction } from '../../author/canvas/interaction-store.ts';
import { useFromSketch } from '../../author/drawing/use-drawing.ts';
import type { ListedRun } from '../../base/address/addresses.ts';
import { clearSelection } from '../../base/document/selection-store.ts';
import { deferredModule } from '../../base/ui/deferred-module.ts';
import { RunPicture } from '../../base/dag-picture/RunPicture.tsx';
import { useCommandKeys } from '../../base/ui/commands.ts';
import { lazyComponent } from '../../base/ui/lazy-component.ts';
import { Region } from '../../base/ui/Region.tsx';
import { Suspense } from '../../base/ui/Suspense.tsx';
import { TypeAhead } from '../../base/ui/TypeAhead.tsx';
import { Grip } from './Grip.tsx';
import { Headline } from './Headline.tsx';
import { useLibrary } from './use-library.ts';
import { awaitDoubleClick, usePanel } from './use-panel.ts';
import { useWorkbench } from './use-workbench.ts';
import { WorkbenchDock } from './WorkbenchDock.tsx';
import styles from './Workspace.module.css';

const Library = lazyComponent(
  async () => (await import('../../author/library/Library.tsx')).Library,
);
const GroupDialog = lazyComponent(
  async () => (await import('../../author/flow-forms/GroupDialog.tsx')).GroupDialog,
);
const TriesDialog = lazyComponent(
  async () => (await import('../../author/flow-forms/TriesDialog.tsx')).TriesDialog,
);

const useFloorParts = deferredModule(
  async () => (await import('../../base/dag-picture/run-floor-parts.ts')).runFloorParts,
);

export const loadPanel = async () => (await import('./SelectionPanel.tsx')).SelectionPanel;

export const loadWorkbench = async () => ({
  default: (await import('./SelectionWorkbench.tsx')).SelectionWorkbench,
});

const SelectionPanel = lazyComponent(loadPanel);
const SelectionWorkbench = lazy(loadWorkbench);

function SelectionDialogs() {
  const interaction = useInteraction((state) => state.interaction);
  return (
    <Suspense fallback={<TypeAhead />}>
      {interaction.kind === 'grouping' && <GroupDialog ids={interaction.ids} />}
      {interaction.kind === 'setting-tries' && <TriesDialog nodes={interaction.nodes} />}
    </Suspense>
  );
}

interface WorkspaceProps {
  readonly dag: DagName;
  /** The run of the address, if the canvas cannot show it. */
  readonly otherRun: ListedRun | undefined;
}

export function Workspace({ dag, otherRun }: WorkspaceProps) {
  useArrivalNote();
  const hasWorkbench = useWorkbench();
  const hasBlocks = useFromSketch(({ drawing }) => drawing.hasBlocks);
  const panel = usePanel(hasWorkbench);
  const library = useLibrary(panel.card === undefined ? 0 : panel.width, hasWorkbench);
  useCommandKeys({
    'toggle-library': library.toggle,
    'toggle-inspector': () => {
      if (panel.hasCard) panel.toggle();
      else if (hasWorkbench) clearSelection();
      else showNote('Select a node to see its panel.');
    },
    'widen-inspector': panel.widen,
  });
  const widths: CSSProperties & Record<'--library-width' | '--panel-width', string> = {
    '--library-width': `${library.width}px`,
    '--panel-width': `${panel.width}px`,
  };
  const floorParts = useFloorParts();
  return (
    <main className={styles['workspace']} aria-label={`DAG ${dag}`} style={widths}>
      <div id="library-column" className={styles['library']} hidden={!library.isOpen}>
        <Region>
          <Library onHide={library.toggle} />
        </Region>
        <Grip
          label="Width of the library"
          edge="right"
          size={library.width}
          onResize={library.resize}
        />
      </div>
      <div className={styles['main']}>
        <Headline onShowLibrary={library.isOpen ? undefined : library.toggle} otherRun={otherRun} />
        <WorkbenchDock workbench={hasWorkbench ? <SelectionWorkbench dag={dag} /> : undefined}>
          <div className={styles['cards']}>
            <section
              className={styles['canvas']}
              aria-label={`Canvas of ${dag}`}
              data-region
              onPointerDownCapture={panel.holdStill}
              onClickCapture={
                panel.card === undefined && !hasWorkbench ? awaitDoubleClick : undefined
              }
            >
              <RunPicture
                parts={floorParts}
                className={styles['picture']}
                inEdit={hasBlocks ? 'strips' : 'foldable'}
              >
                <Canvas />
              </RunPicture>
            </section>
            {panel.card !== undefined && (
              <div className={styles['panel']}>
                <Region>
                  <SelectionPanel id={panel.card} width={panel.width} onResize={panel.resize} />
                </Region>
              </div>
            )}
          </div>
        </WorkbenchDock>
      </div>
      <Region>
        <SelectionDialogs />
      </Region>
    </main>
  );
}

/** Shows, once, the note that the previous screen passed in `history.state`. */
function useArrivalNote(): void {
  useEffect(() => {
    const note: unknown = history.state;
    if (typeof note !== 'string') return;
    showVerdict(note);
    history.replaceState(null, '');
  }, []);
}
