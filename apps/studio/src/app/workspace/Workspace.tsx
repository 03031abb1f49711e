/**
 * The resizable regions around the canvas.
 */
import type { DagName } from '@stormglass/core';
import { lazy, useEffect, useEffectEvent, useLayoutEffect, useSyncExternalStore } from 'react';
import { Group, Panel, Separator, useDefaultLayout } from 'react-resizable-panels';
import { Canvas } from '../../author/canvas/Canvas.tsx';
import { NodePopovers } from './NodePopovers.tsx';
import { showNote, showVerdict } from '../../author/canvas/interaction-store.ts';
import { keepRoomForInput } from '../../author/canvas/viewport.ts';
import type { ListedRun } from '../../base/address/addresses.ts';
import { getDocument, useDocument } from '../../base/document/document-store.ts';
import { clearSelection, useSelectedNode } from '../../base/document/selection-store.ts';
import { askForInspector } from '../../base/document/inspector-tab-store.ts';
import { RunPicture } from '../../base/picture/RunPicture.tsx';
import { deferredModule } from '../../base/ui/deferred-module.ts';
import { useInput } from '../../base/run/form/use-input.ts';
import { awaitDoubleClick, useInspector, useIsInspectorWanted } from './use-inspector.ts';
import { CanvasHead } from './CanvasHead.tsx';
import { WorkbenchDock } from './WorkbenchDock.tsx';
import { InspectorRegion } from './InspectorRegion.tsx';
import { Region } from '../../base/ui/Region.tsx';
import { useCommandKeys } from '../../base/ui/commands.ts';
import { useLibraryPanel } from './use-library-panel.ts';
import { useHasTriggers, useIsTriggersShown, useRoomForTriggers } from './use-room-for-triggers.ts';
import { useSidePanel } from './use-side-panel.ts';
import { useWorkbench } from './use-workbench.ts';
import { browserStorage } from '../../base/storage/safe-storage.ts';
import { lazyComponent } from '../../base/ui/lazy-component.ts';
import styles from './Workspace.module.css';

const Library = lazyComponent(
  async () => (await import('../../author/library/Library.tsx')).Library,
);
const TriggerPills = lazyComponent(
  async () => (await import('../../author/triggers/TriggerPills.tsx')).TriggerPills,
);

export async function loadWorkbench() {
  const { SelectionWorkbench: component } = await import('./SelectionWorkbench.tsx');
  return { default: component };
}

const SelectionWorkbench = lazy(loadWorkbench);

const useInputCard = deferredModule(() => import('./InputCard.tsx'));

/** Stands before the canvas, whose first view must have room for the card *Input*. */
function RoomForInput({ isHidden }: { readonly isHidden: boolean }) {
  const isNeeded = useInput().onCard.length > 0 && !isHidden;
  useLayoutEffect(() => {
    keepRoomForInput(isNeeded);
    return () => keepRoomForInput(false);
  }, [isNeeded]);
  return null;
}

function onResize(listener: () => void): () => void {
  window.addEventListener('resize', listener);
  return () => window.removeEventListener('resize', listener);
}

const INSPECTOR_MAX = 720;

/** Too narrow for canvas and inspector side by side: an open panel leaves only a strip of the canvas. */
const isPhone = (): boolean => window.innerWidth < 600;

/** Default widths of the side panels in CSS pixels; narrower in small windows, in favour of the canvas. */
function columnWidths(): { readonly library: number; readonly inspector: number } {
  const { innerWidth } = window;
  if (innerWidth < 1_200) return { library: 208, inspector: 280 };
  return { library: 232, inspector: innerWidth < 1_600 ? 344 : 376 };
}

/** Wide enough for long values, but less than half of the window. */
const wideInspector = (): number => Math.min(INSPECTOR_MAX, Math.round(window.innerWidth * 0.46));

interface WorkspaceProps {
  readonly dag: DagName;
  /** The run of the address, if the canvas cannot show it. */
  readonly otherRun: ListedRun | undefined;
}

export function Workspace({ dag, otherRun }: WorkspaceProps) {
  const remembered = useDefaultLayout({
    id: 'stormglass.columns',
    storage: browserStorage,
    onlySaveAfterUserInteractions: true,
  });
  useArrivalNote();
  const width = columnWidths();
  const library = useLibraryPanel(width.library);
  const inspector = useSidePanel({ isOpenAtStart: false, width: width.inspector });
  const isOnPhone = useSyncExternalStore(onResize, isPhone);
  const isTriggersShown = useIsTriggersShown();
  const hasWorkbench = useWorkbench(library);
  const selected = useSelectedNode();
  const hasNode = useDocument().nodes.some(({ id }) => id === selected);
  const hasTriggers = useHasTriggers(dag);
  const isWanted = useIsInspectorWanted();
  const hasInspector = ((hasNode && isWanted) || isTriggersShown) && !hasWorkbench;
  const input = useInputCard();
  useInspector(inspector, hasInspector, isOnPhone);
  useRoomForTriggers(library, inspector);
  // A window that shrinks to a phone's width has no room for the library beside the nodes.
  const giveWay = useEffectEvent(() => {
    if (isOnPhone && getDocument().nodes.length > 0) library.fold();
  });
  useEffect(() => {
    // With a new minimum, the group first goes back to the widths of its start.
    const frame = requestAnimationFrame(() => giveWay());
    return () => cancelAnimationFrame(frame);
  }, [isOnPhone, hasInspector]);
  function toggleInspector() {
    if (hasInspector) inspector.toggle();
    else if (hasNode) askForInspector();
    else if (hasWorkbench) clearSelection();
    else showNote('Select a node to inspect it.');
  }
  useCommandKeys({
    'toggle-library': library.toggle,
    'toggle-inspector': toggleInspector,
    'widen-inspector': () => {
      if (hasInspector) inspector.widen(wideInspector());
    },
  });
  return (
    <Group
      className={styles['columns'] ?? ''}
      role="main"
      aria-label={`DAG ${dag}`}
      orientation="horizontal"
      {...remembered}
    >
      <Panel id="library-column" minSize={184} maxSize={400} {...library.panel}>
        <div className={styles['side']} hidden={!library.isOpen}>
          <Region>
            <Library onHide={library.toggle} />
          </Region>
        </div>
      </Panel>
      <Separator className={styles['separator'] ?? ''} aria-label="Width of the library" />
      <Panel id="middle-column" minSize={isOnPhone ? 56 : 320}>
        <WorkbenchDock workbench={hasWorkbench ? <SelectionWorkbench dag={dag} /> : undefined}>
          <section
            className={styles['canvas']}
            aria-label={`Canvas of ${dag}`}
            data-region
            onClickCapture={inspector.isOpen || hasWorkbench ? undefined : awaitDoubleClick}
          >
            <RoomForInput isHidden={isTriggersShown} />
            <RunPicture className={styles['picture']}>
              <Canvas>
                {input && !isTriggersShown && <input.InputCard />}
                {hasTriggers && (
                  <Region>
                    <TriggerPills isOnTab={isTriggersShown} />
                  </Region>
                )}
              </Canvas>
            </RunPicture>
            <Region>
              <NodePopovers />
            </Region>
            <CanvasHead
              onShowLibrary={library.isOpen ? undefined : library.toggle}
              otherRun={otherRun}
              unshown={hasNode && !hasInspector && !hasWorkbench ? selected : undefined}
            />
          </section>
        </WorkbenchDock>
      </Panel>
      <Separator
        className={styles['separator'] ?? ''}
        aria-label="Width of the inspector"
        disabled={!hasInspector}
      />
      <Panel id="inspector-column" minSize={264} maxSize={INSPECTOR_MAX} {...inspector.panel}>
        <div className={styles['side']} hidden={!inspector.isOpen}>
          <InspectorRegion dag={dag} isReplaced={hasWorkbench} />
        </div>
      </Panel>
    </Group>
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
