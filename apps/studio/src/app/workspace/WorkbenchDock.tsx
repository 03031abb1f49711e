/** The canvas, and below it the workbench while that is open. */
import type { ReactNode } from 'react';
import { Group, Panel, Separator, useDefaultLayout } from 'react-resizable-panels';
import { Region } from '../../base/ui/Region.tsx';
import { browserStorage } from '../../base/storage/safe-storage.ts';
import styles from './Workspace.module.css';

interface WorkbenchDockProps {
  readonly workbench: ReactNode;
  readonly children: ReactNode;
}

export function WorkbenchDock({ workbench, children }: WorkbenchDockProps) {
  const remembered = useDefaultLayout({
    id: 'stormglass.workbench-rows',
    storage: browserStorage,
    onlySaveAfterUserInteractions: true,
  });
  return (
    <Group orientation="vertical" {...(workbench !== undefined && remembered)}>
      <Panel id="canvas-row">{children}</Panel>
      {workbench !== undefined && (
        <>
          <Separator className={styles['separator'] ?? ''} aria-label="Height of the workbench" />
          <Panel
            id="workbench-row"
            minSize={200}
            defaultSize={window.innerWidth < 600 ? '100%' : '68%'}
          >
            <Region>{workbench}</Region>
          </Panel>
        </>
      )}
    </Group>
  );
}
