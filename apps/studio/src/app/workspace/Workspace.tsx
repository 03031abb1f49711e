/**
 * The resizable regions around the canvas.
 */
import type { DagName } from '@stormglass/core';
import { lazy, useEffect, useState } from 'react';
import { Group, Panel, Separator, useDefaultLayout } from 'react-resizable-panels';
import { useBackend } from '../../base/backend/backend.ts';
import { Canvas } from '../../author/canvas/Canvas.tsx';
import { NodePopovers } from './NodePopovers.tsx';
import { addNodeOf } from '../../author/canvas/gestures.ts';
import { showNote } from '../../author/canvas/interaction-store.ts';
import { usePlaceInView, useReveal } from '../../author/canvas/viewport.ts';
import { selectFunction } from '../../base/document/selection-store.ts';
import { CanvasHead } from './CanvasHead.tsx';
import { Dock } from './Dock.tsx';
import { InspectorRegion } from './InspectorRegion.tsx';
import { Region } from '../../base/ui/Region.tsx';
import { useCommandKeys } from '../../base/ui/commands.ts';
import { useLibraryPanel } from './use-library-panel.ts';
import { useIsTriggersShown, useRoomForTriggers } from './use-room-for-triggers.ts';
import { useSidePanel } from './use-side-panel.ts';
import { useWorkbench } from './use-workbench.ts';
import { browserStorage } from '../../base/storage/safe-storage.ts';
import styles from './Workspace.module.css';

const Library = lazy(async () => {
  const { Library: component } = await import('../../author/library/Library.tsx');
  return { default: component };
});

const TriggerPills = lazy(async () => {
  const { TriggerPills: component } = await import('../../author/triggers/TriggerPills.tsx');
  return { default: component };
});

export async function loadWorkbench() {
  const { SelectionWorkbench: component } = await import('./SelectionWorkbench.tsx');
  return { default: component };
}

const SelectionWorkbench = lazy(loadWorkbench);

const INSPECTOR_MAX = 720;

/** Too narrow for canvas and inspector side by side: an open panel leaves only a strip of the canvas. */
const isPhone = (): boolean => window.innerWidth < 600;

/** Default widths of the side panels in CSS pixels; narrower in small windows, in favour of the canvas. */
function columnWidths(): { readonly library: number; readonly inspector: number } {
  const { innerWidth } = window;
  if (innerWidth < 1_200) return { library: 208, inspector: 280 };
  return { library: 240, inspector: innerWidth < 1_600 ? 344 : 376 };
}

/** Wide enough for long values, but less than half of the window. */
const wideInspector = (): number => Math.min(INSPECTOR_MAX, Math.round(window.innerWidth * 0.46));

export function Workspace({ dag }: { readonly dag: DagName }) {
  const backend = useBackend();
  const remembered = useDefaultLayout({
    id: 'stormglass.columns',
    storage: browserStorage,
    onlySaveAfterUserInteractions: true,
  });
  useArrivalNote();
  const { next } = usePlaceInView();
  const reveal = useReveal();
  function add(name: string) {
    const id = addNodeOf(backend, { function: name }, next());
    requestAnimationFrame(() => reveal(id));
  }
  const width = columnWidths();
  const library = useLibraryPanel(width.library);
  const [startsOnPhone] = useState(isPhone);
  const inspector = useSidePanel({ isOpenAtStart: !startsOnPhone, width: width.inspector });
  // In a window that shrinks, the panels give way. The canvas does so only for a panel that is asked for.
  const [mayCoverCanvas, setMayCoverCanvas] = useState(startsOnPhone);
  const toggleOf = (side: typeof inspector) => () => {
    if (mayCoverCanvas || side.isOpen || !isPhone()) {
      side.toggle();
      return;
    }
    setMayCoverCanvas(true);
    // With a new minimum, the group goes back to the widths of its start.
    requestAnimationFrame(() => {
      library.fold();
      inspector.fold();
      side.toggle();
    });
  };
  const [toggleLibrary, toggleInspector] = [toggleOf(library), toggleOf(inspector)];
  const isTriggersShown = useIsTriggersShown();
  useRoomForTriggers(library, inspector);
  const hasWorkbench = useWorkbench(library, inspector);
  useCommandKeys({
    'toggle-library': toggleLibrary,
    'toggle-inspector': toggleInspector,
    'widen-inspector': () => inspector.widen(wideInspector()),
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
            <Library onAdd={add} onOpen={selectFunction} onHide={library.toggle} />
          </Region>
        </div>
      </Panel>
      <Separator className={styles['separator'] ?? ''} aria-label="Width of the library" />
      <Panel id="middle-column" minSize={mayCoverCanvas ? 56 : 320}>
        <Dock workbench={hasWorkbench ? <SelectionWorkbench dag={dag} /> : undefined}>
          <section className={styles['canvas']} aria-label={`Canvas of ${dag}`} data-region>
            <Canvas>
              {isTriggersShown && (
                <Region>
                  <TriggerPills dag={dag} />
                </Region>
              )}
            </Canvas>
            <Region>
              <NodePopovers />
            </Region>
            <CanvasHead
              library={{ ...library, toggle: toggleLibrary }}
              inspector={{ ...inspector, toggle: toggleInspector }}
            />
          </section>
        </Dock>
      </Panel>
      <Separator className={styles['separator'] ?? ''} aria-label="Width of the inspector" />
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
    showNote(note);
    history.replaceState(null, '');
  }, []);
}
