/**
 * The events of the run below the canvas; folded away it is one line. The workbench takes their place.
 */
import { ChevronDown, ChevronUp } from 'lucide-react';
import { lazy, type ReactNode, useRef, useState } from 'react';
import {
  Group,
  Panel,
  type PanelImperativeHandle,
  Separator,
  useDefaultLayout,
} from 'react-resizable-panels';
import { IconButton } from '../../base/ui/Button.tsx';
import { Region } from '../../base/ui/Region.tsx';
import { commands, useCommandKeys } from '../../base/ui/commands.ts';
import { browserStorage } from '../../base/storage/safe-storage.ts';
import styles from './Workspace.module.css';

export async function loadEventsPanel() {
  const { EventsPanel: component } = await import('../../base/run/trace/EventsPanel.tsx');
  return { default: component };
}

const EventsPanel = lazy(loadEventsPanel);

const HEADER_HEIGHT = 36;
const OPEN_HEIGHT = 192;
/** In a window lower than this, in CSS pixels, the dock starts collapsed. */
const ROOMY_HEIGHT = 800;

interface DockProps {
  readonly workbench?: ReactNode;
  readonly children: ReactNode;
}

export function Dock({ workbench, children }: DockProps) {
  const panel = useRef<PanelImperativeHandle>(null);
  const [isOpen, setOpen] = useState(window.innerHeight >= ROOMY_HEIGHT);
  const remembered = useDefaultLayout({
    id: workbench === undefined ? 'stormglass.rows' : 'stormglass.workbench-rows',
    storage: browserStorage,
    onlySaveAfterUserInteractions: true,
  });
  function toggle() {
    if (isOpen) panel.current?.collapse();
    else panel.current?.resize(OPEN_HEIGHT);
  }
  useCommandKeys({ 'toggle-events': toggle });
  return (
    <Group orientation="vertical" {...remembered}>
      <Panel id="canvas-row" minSize={workbench === undefined ? 160 : 0}>
        {children}
      </Panel>
      <Separator
        className={styles['separator'] ?? ''}
        aria-label={`Height of the ${workbench === undefined ? 'events' : 'workbench'}`}
      />
      {workbench === undefined ? (
        <Panel
          key="events"
          id="dock-row"
          panelRef={panel}
          collapsible
          collapsedSize={HEADER_HEIGHT}
          minSize={120}
          defaultSize={isOpen ? OPEN_HEIGHT : HEADER_HEIGHT}
          groupResizeBehavior="preserve-pixel-size"
          onResize={({ inPixels }) => setOpen(inPixels > HEADER_HEIGHT + 1)}
        >
          <section className={styles['dock']} aria-label="Events" data-region data-testid="dock">
            <h2 className={styles['dockTitle']}>Events</h2>
            <Region>{isOpen ? <EventsPanel /> : null}</Region>
            <IconButton
              label={isOpen ? 'Fold the events away' : 'Show the events'}
              shortcut={commands['toggle-events'].keys[0]}
              aria-expanded={isOpen}
              data-testid="toggle-dock"
              onPress={toggle}
            >
              {isOpen ? <ChevronDown size={16} aria-hidden /> : <ChevronUp size={16} aria-hidden />}
            </IconButton>
          </section>
        </Panel>
      ) : (
        <Panel
          key="workbench"
          id="workbench-row"
          minSize={200}
          defaultSize={window.innerWidth < 600 ? '100%' : '68%'}
        >
          <Region>{workbench}</Region>
        </Panel>
      )}
    </Group>
  );
}
